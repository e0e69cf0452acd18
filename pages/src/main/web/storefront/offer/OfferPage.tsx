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
  const { event } = props;
  const loaded = useWines(itemsOf(event));
  if (!loaded.data) return <Unloaded loaded={loaded} />;
  const items = loaded.data.map((item) => ({
    ...item,
    price: item.price ?? item.wine.price,
    limit: item.cancellationMessage || item.status === "CLOSED" ? 0 : limitOf(itemOf(event, item)),
  }));
  return (
    <Page title={messages.release.title({ wine: event.name })} class="offer">
      <header>
        <h1>{event.name}</h1>
        <p class="soft">{summaryOf(event)}</p>
      </header>
      <WhoMayEnter event={event} />
      <ConfirmEmailNotice event={event} />
      {event.tiers?.some((tier) => tier.groupId) && <Invitation to={event} />}
      {event.ballot ? (
        <Ballot {...props} items={items} ballot={event.ballot} />
      ) : (
        <SeveralWines {...props} items={items} />
      )}
    </Page>
  );
}
