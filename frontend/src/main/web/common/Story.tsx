import type { Api } from "./api";
import { apiPath } from "./apiPath";
import { localized } from "./language";

/**
 * The merchant's picture and text for a sale. The picture is only decorative, and must not delay
 * anything that a page needs during a traffic spike.
 */
export const Story = ({ of: { text, picture } = {} }: { of: Api["SaleStory"] | undefined }) =>
  text || picture ? (
    <div class="story">
      {picture && (
        <img
          loading="lazy"
          fetchpriority="low"
          src={apiPath("/api/shop/pictures/{name}", { name: picture })}
          alt=""
        />
      )}
      {text && <p>{localized(text)}</p>}
    </div>
  ) : null;
