import type { ComponentType } from "preact";

/**
 * The fields of an address, which index.tsx sets to `LaterAddressFields`.
 *
 * The checkout cannot import that component: it downloads the later pages, and some of those import
 * the checkout. A download of its own would cut the first download into more files.
 */
export const addressSlot: { Fields: ComponentType } = { Fields: () => null };
