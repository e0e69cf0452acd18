import components from "../common/components.later.css?inline";
import storefront from "./storefront.later.css?inline";

// esbuild would add imported styles to the first download. As text they arrive with the code that
// needs them, so a page never appears unstyled.
const sheet = new CSSStyleSheet();
sheet.replaceSync(components + storefront);
document.adoptedStyleSheets.push(sheet);
