import { shop } from "../common/shop";
import "../common/tokens.css";
import "../common/components.css";
import "./storefront.css";
import { render } from "preact";
import { Router, type Route } from "../common/router";
import { isLoggedIn } from "../common/session";
import { LaterPage } from "./LaterPage";
import { Layout } from "./Layout";
import { NotFoundPage } from "./NotFoundPage";
import paths from "./paths.json";
import { ReleasePage } from "./release/ReleasePage";
import { ShelfPage } from "./shelf/ShelfPage";
import { loadLaterPages } from "./useLaterPages";
import { WinePage } from "./wine/WinePage";

/** The gateway reads paths.json too. A path without a page is a compile error. */
const { shelf, wine, release, ...laterPaths } = paths;

/** Most visits begin on the first three pages, so only those are in the first download. */
const routes: Route[] = [
  [shelf, ShelfPage],
  [wine, WinePage],
  [release, ReleasePage],
  ...Object.entries(laterPaths).map(([name, path]): Route => [
    path,
    (params) => <LaterPage name={name as keyof typeof laterPaths} params={params} />,
  ]),
];

const page = <Router routes={routes} NotFound={NotFoundPage} />;

render(
  <Layout>
    {shop.open ? page : <LaterPage name="beforeOpening" params={{ children: page }} />}
  </Layout>,
  document.body,
);

// Users get the later pages at once, so that the winner of a release does not wait for a download
// while the time to pay runs.
if (isLoggedIn()) void loadLaterPages();
