import { AdultCheckPage } from "./account/AdultCheckPage";
import { CouponsPage } from "./account/CouponsPage";
import { JoinPage } from "./account/JoinPage";
import { ConfirmPage, ForgotPage, ResetPage, StaffInvitationPage } from "./account/LinkPages";
import { LoginPage } from "./account/LoginPage";
import { NoticesPage } from "./account/NoticesPage";
import { ProfilePage } from "./account/ProfilePage";
import { ProviderPage } from "./account/ProviderPage";
import { AllocationsPage } from "./allocation/AllocationsPage";
import { BasketPage } from "./basket/BasketPage";
import { FirstComePage } from "./FirstComePage";
import { PrivacyPage, TermsPage } from "./LegalPages";
import { OrderPage } from "./order/OrderPage";
import { OrdersPage } from "./order/OrdersPage";
import { ReleasesPage } from "./release/ReleasesPage";

/** The pages that are not part of the first download, by their names in paths.json. */
export const laterPages = {
  basket: BasketPage,
  releases: ReleasesPage,
  allocations: AllocationsPage,
  firstCome: FirstComePage,
  terms: TermsPage,
  privacy: PrivacyPage,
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
  confirm: ConfirmPage,
  staffInvitation: StaffInvitationPage,
  adultCheck: AdultCheckPage,
};

// These are parts of the first pages that most visits do not need.
export { AddressFields } from "../common/AddressFields";
export { OpenAllocations } from "./allocation/AllocationsPage";
export { Aftermath } from "./release/Aftermath";
