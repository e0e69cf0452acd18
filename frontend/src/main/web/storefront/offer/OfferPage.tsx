import { messages } from "../../messages";
import { limitOf } from "../../common/openingOf";
import { Page } from "../../common/Page";
import { WhoMayEnter } from "../../common/releaseConditions";
import { ConfirmEmailNotice } from "../release/ConfirmEmailNotice";
import { itemOf, summaryOf, itemsOf } from "../../common/sales";
import { Invitation } from "../release/Invitation";
import { Unloaded } from "../Unloaded";
import { Ballot } from "./Ballot";
import type { OfferProps } from "./OfferProps";
import { SeveralWines } from "./SeveralWines";
import { useWines } from "./useWines";

/** The page of a ballot, or of a release of several wines. */
export function OfferPage(props: Omit<OfferProps, "items">) {
  const { sale } = props;
  const loaded = useWines(itemsOf(sale));
  if (!loaded.data) return <Unloaded loaded={loaded} />;
  const items = loaded.data.map((item) => ({
    ...item,
    price: item.price ?? item.wine.price,
    limit: item.cancellationMessage || item.status === "CLOSED" ? 0 : limitOf(itemOf(sale, item)),
  }));
  return (
    <Page title={messages.release.title({ wine: sale.name })} class="offer">
      <header>
        <h1>{sale.name}</h1>
        <p class="soft">{summaryOf(sale)}</p>
      </header>
      <WhoMayEnter sale={sale} />
      <ConfirmEmailNotice sale={sale} />
      {sale.tiers?.some((tier) => tier.groupId) && <Invitation to={sale} />}
      {sale.ballot ? (
        <Ballot {...props} items={items} ballot={sale.ballot} />
      ) : (
        <SeveralWines {...props} items={items} />
      )}
    </Page>
  );
}
