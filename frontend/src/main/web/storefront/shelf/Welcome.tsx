import { localized } from "../../common/language";
import { shop } from "../../common/shop";

/**
 * Shows the merchant's welcome text and picture. The picture has no text alternative, because it is
 * only decorative.
 */
export const Welcome = () =>
  shop.intro || shop.picture ? (
    <div class="welcome">
      {shop.intro && <p>{localized(shop.intro)}</p>}
      {shop.picture && <img src={shop.picture} alt="" />}
    </div>
  ) : null;
