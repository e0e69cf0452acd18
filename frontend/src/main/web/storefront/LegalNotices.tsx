import { localized } from "../common/language";
import { shop } from "../common/shop";

/** The notices that the law of the shop's country prescribes, as the merchant has supplied them. */
export const LegalNotices = ({ only }: { only?: "EXPANDABLE" }) => (
  <>
    {shop.notices?.map(({ display, title, content, link }) => {
      if (only && only !== display) return null;
      if (display === "TEXT") return <p class="legal-notice page">{localized(content)}</p>;
      const artwork = <img src={localized(content)} alt={localized(title)} loading="lazy" />;
      return display === "BANNER" ? (
        <div class="legal-notice">{artwork}</div>
      ) : (
        <details class={only ? "legal-notice" : "legal-notice page"}>
          <summary>{localized(title)}</summary>
          {link ? (
            <a href={localized(link)} target="_blank">
              {artwork}
            </a>
          ) : (
            artwork
          )}
        </details>
      );
    })}
  </>
);
