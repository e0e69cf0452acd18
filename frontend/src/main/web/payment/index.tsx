import "../common/tokens.css";
import "../common/components.css";
import "../common/components.later.css";
import "../storefront/storefront.css";
import "../storefront/storefront.later.css";
import { render } from "preact";
import { Layout } from "../storefront/Layout";
import { IdentifyPage } from "./IdentifyPage";
import { PaymentPage } from "./PaymentPage";

/**
 * The payment pages are a separate document, because only their security policy allows the scripts
 * of PortOne or Stripe.
 */
render(
  <Layout>
    {location.pathname === "/identify" ? (
      <IdentifyPage />
    ) : (
      <PaymentPage id={location.pathname.slice("/pay/".length)} />
    )}
  </Layout>,
  document.body,
);
