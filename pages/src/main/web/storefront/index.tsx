import "../common/tokens.css";
import "../common/components.css";
import "./storefront.css";
import { render } from "preact";
import { Router, type Route } from "../common/router";
import { isLoggedIn } from "../common/session";
import { addressSlot } from "./addressSlot";
import { LaterAddressFields } from "./LaterAddressFields";
import { LaterPage } from "./LaterPage";
import { Layout } from "./Layout";
import { NotFoundPage } from "./NotFoundPage";
import paths from "./paths.json";
import { ReleasePage } from "./release/ReleasePage";
import { ShelfPage } from "./shelf/ShelfPage";
import { loadLaterPages } from "./useLaterPages";
import { WinePage } from "./wine/WinePage";

/** The server reads paths.json, too. A path without a page does not compile. */
const { shelf, wine, release, ...laterPaths } = paths;

/** Visits begin on the first three. */
const routes: Route[] = [
  [shelf, ShelfPage],
  [wine, WinePage],
  [release, ReleasePage],
  ...Object.entries(laterPaths).map(([name, path]): Route => [
    path,
    (params) => <LaterPage name={name as keyof typeof laterPaths} params={params} />,
  ]),
];

addressSlot.Fields = LaterAddressFields;

render(
  <Layout>
    <Router routes={routes} NotFound={NotFoundPage} />
  </Layout>,
  document.body,
);

// The page of an order must not wait for a download while the time to pay runs.
if (isLoggedIn()) void loadLaterPages();
