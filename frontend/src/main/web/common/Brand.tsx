import { shop } from "./shop";

/** The shop's logo and name, for an element of the class `logo`. A shop without a logo gets tally
 * marks in its colour. */
export const Brand = () => (
  <>
    {shop.logo ? (
      <img src={shop.logo} alt="" />
    ) : (
      <svg viewBox="0 0 24 16" aria-hidden="true">
        <path
          fill="none"
          stroke="currentColor"
          stroke-width="2"
          d="M4 1v14M9 1v14M14 1v14M19 1v14M0 12 23 4"
        />
      </svg>
    )}
    {shop.shopName}
  </>
);
