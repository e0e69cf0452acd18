import "./laterStyles";
import { AdultCheckPage } from "./account/AdultCheckPage";
import { ClaimPage } from "./account/ClaimPage";
import { ConfirmPage } from "./account/ConfirmPage";
import { CouponsPage } from "./account/CouponsPage";
import { JoinPage } from "./account/JoinPage";
import { ForgotPage, ResetPage, StaffInvitationPage, UnsubscribePage } from "./account/LinkPages";
import { LoginLinkPage } from "./account/LoginLink";
import { LoginPage } from "./account/LoginPage";
import { NoticesPage } from "./account/NoticesPage";
import { ProfilePage } from "./account/ProfilePage";
import { ProviderPage } from "./account/ProviderPage";
import { AllocationsPage } from "./allocation/AllocationsPage";
import { BasketPage } from "./basket/BasketPage";
import { BeforeOpening } from "./BeforeOpening";
import { ContentPage } from "./ContentPage";
import { DeliveryRatesPage } from "./DeliveryRatesPage";
import { FirstComePage } from "./FirstComePage";
import { PrivacyPage, TermsPage } from "./LegalPages";
import { OfferPage } from "./offer/OfferPage";
import { OrderPage } from "./order/OrderPage";
import { OrdersPage } from "./order/OrdersPage";
import { WithdrawalPage } from "./order/WithdrawalPage";
import { ReleasesPage } from "./release/ReleasesPage";

/** The pages that are not part of the first download, by their names in paths.json. A shop
 * that has not opened shows all its pages inside `beforeOpening`, and `offer` has the path of a
 * release. */
export const laterPages = {
  beforeOpening: BeforeOpening,
  offer: OfferPage,
  basket: BasketPage,
  releases: ReleasesPage,
  allocations: AllocationsPage,
  firstCome: FirstComePage,
  terms: TermsPage,
  privacy: PrivacyPage,
  deliveryRates: DeliveryRatesPage,
  withdrawal: WithdrawalPage,
  content: ContentPage,
  orders: OrdersPage,
  order: OrderPage,
  coupons: CouponsPage,
  notices: NoticesPage,
  profile: ProfilePage,
  login: LoginPage,
  provider: ProviderPage,
  join: JoinPage,
  forgot: ForgotPage,
  reset: ResetPage,
  loginLink: LoginLinkPage,
  confirm: ConfirmPage,
  claim: ClaimPage,
  unsubscribe: UnsubscribePage,
  staffInvitation: StaffInvitationPage,
  adultCheck: AdultCheckPage,
};

// These are parts of the first pages that most visits do not need.
export { FacetChoices } from "../common/FacetChoices";
export { Subscribing } from "./account/Subscription";
export { AllocationCard } from "./allocation/AllocationCard";
export { OpenAllocations } from "./allocation/AllocationsPage";
export { Admitted } from "./release/Admitted";
export { ReleaseResults } from "./release/ReleaseResults";
export { UnpaidGrants } from "./release/UnpaidGrants";
export { Choice } from "./release/Choice";
export { InLottery, LotReceipt } from "./release/InLottery";
export { FoodFacts } from "./wine/FoodFacts";
export { Gallery } from "./wine/Gallery";
export { ReleaseBox } from "./wine/ReleaseBox";
export { SoldOutBox } from "./wine/SoldOutBox";
export { Reminder } from "./release/Reminder";
export { Invitation } from "./release/Invitation";
export { Waitlisted, EntryQueue } from "./release/waiting";
export { MixedCases } from "./shelf/MixedCases";
export { WineDiscounts } from "./wine/WineDiscounts";
