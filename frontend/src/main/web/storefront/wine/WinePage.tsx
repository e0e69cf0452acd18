import { apiPath } from "../../common/apiPath";
import { Availability } from "../../common/Availability";
import { Page } from "../../common/Page";
import { Bottle, sizeOf } from "../../common/pictures";
import { Price } from "../../common/Price";
import { CURRENT_SALES, salesOf } from "../../common/sales";
import { isLoggedIn } from "../../common/session";
import { useLoaded, type Loaded } from "../../common/useLoaded";
import { descriptionOf, originOf, titleOf } from "../../common/wineTexts";
import { messages } from "../../messages";
import { BuyerRights } from "../BuyerRights";
import { laterPart } from "../laterPart";
import { Unloaded } from "../Unloaded";
import { useLaterPages } from "../useLaterPages";
import { BuyBox } from "./BuyBox";
import { Facts } from "./Facts";
import { Variants } from "./Variants";

const Gallery = laterPart((later) => later.Gallery);
const ReleaseBox = laterPart((later) => later.ReleaseBox);
const SoldOutBox = laterPart((later) => later.SoldOutBox);

const everyTenSeconds = () => 10_000;
const everyHalfMinute = () => 30_000;

const isAwaited = ({ data, problem, isUnavailable }: Loaded<unknown>) =>
  !data && !problem && !isUnavailable;

export function WinePage({ id }: { id: string }) {
  const loaded = useLoaded(apiPath("/api/products/{id}", { id }), everyTenSeconds);
  const wine = loaded.data;
  const sales = useLoaded(CURRENT_SALES, everyHalfMinute);
  const allocations = useLoaded(isLoggedIn() ? "/api/allocations/me" : undefined);
  const { release, share } = wine ? salesOf(wine, sales.data?.content, allocations.data) : {};
  const isSoldOut = wine?.available === 0 && wine.forSale && !release && !isAwaited(sales);
  const later = useLaterPages(!!(share || release || isSoldOut));
  if (!wine) return <Unloaded loaded={loaded} />;
  // The page waits until the wine's sales have loaded, because it would otherwise show the wine as
  // sold out.
  if (wine.available === 0 && isAwaited(sales)) return <Unloaded loaded={sales} />;
  if (wine.available === 0 && isLoggedIn() && isAwaited(allocations))
    return <Unloaded loaded={allocations} />;
  // The choices for a wine without stock would push its facts down if they arrived later.
  if ((isSoldOut || (release && wine.available === 0)) && !later)
    return <Unloaded loaded={loaded} />;

  return (
    <Page title={titleOf(wine)}>
      <div class="product">
        <div class="bottle">
          <Bottle of={wine} isLarge />
        </div>
        <header>
          <h1 class="name">{titleOf(wine)}</h1>
          {wine.title && titleOf(wine) !== wine.title && (
            <p class="name soft" lang="en">
              {wine.title}
            </p>
          )}
          <p class="soft">{[originOf(wine), sizeOf(wine)].filter(Boolean).join(" · ")}</p>
          {(wine.available > 0 || (isSoldOut && !share)) && <Price of={wine} />}
          <Availability of={wine} release={release} share={share} />
        </header>
        <div class="stack wide">
          {share && typeof later === "object" && (
            <later.AllocationCard allocation={share} reload={allocations.reload} isBrief />
          )}
          {share && later === "failed" && <a href="/allocations">{messages.wine.toShare}</a>}
          {wine.available > 0 ? (
            <BuyBox wine={wine} />
          ) : release || share ? null : !wine.forSale ? (
            <p class="notice">{messages.wine.offSale}</p>
          ) : (
            <SoldOutBox wine={wine} />
          )}
          {release && <ReleaseBox release={release} wine={wine} />}
          <Variants of={wine} />
          {descriptionOf(wine) && <p class="description">{descriptionOf(wine)}</p>}
          {wine.photos[1] && <Gallery of={wine} />}
          <Facts of={wine} />
          {wine.available > 0 && <BuyerRights />}
        </div>
      </div>
    </Page>
  );
}
