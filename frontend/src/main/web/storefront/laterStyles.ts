import components from "../common/components.later.css?inline";
import storefront from "./storefront.later.css?inline";

// As text, the styles arrive with the code that needs them, and cost no further request.
const sheet = new CSSStyleSheet();
sheet.replaceSync(components + storefront);
document.adoptedStyleSheets.push(sheet);
