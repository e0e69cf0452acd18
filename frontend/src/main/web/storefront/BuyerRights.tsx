import { withElement } from "../common/withElement";
import { messages } from "../messages";
import { shop } from "../common/shop";
import { LegalNotices } from "./LegalNotices";

type Props = {
  /** The version of the terms under which an order was placed. By default, the current terms. */
  version?: string | undefined;
  /** The days for a return under which an order was placed. By default, the current ones. */
  days?: number | undefined;
  /** Adds the notice for minors, which Korean law requires before the contract (E-commerce Act,
   * article 13). Every order shows it at its payment, and an order binds only once it is paid. */
  isCheckout?: boolean;
};

/** The terms, the right to return wine and the legal guarantee, which customers have to know before they buy. */
export const BuyerRights = ({ version, days = shop.withdrawalDays, isCheckout }: Props) => (
  <>
    <p class="soft">
      <small>
        {withElement(
          <a href={version ? `/terms?${new URLSearchParams({ version })}` : "/terms"}>
            {messages.checkout.terms.link}
          </a>,
          (link) => messages.checkout.terms.sentence({ link }),
        )}{" "}
        {messages.checkout.withdrawal({ days, country: shop.country })}{" "}
        {isCheckout && messages.checkout.minors({ country: shop.country })}
      </small>
    </p>
    <LegalNotices only="EXPANDABLE" />
  </>
);
