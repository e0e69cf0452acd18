import type { Order } from "../common/api";
import type { Member, Role } from "../common/member";
import { createStore } from "../common/store";

/**
 * The groups are the entries of the menu, and their areas are the tabs above a page. Each area
 * lists the roles that can use it besides ADMIN. The API checks the roles again.
 */
const MENU = {
  start: {
    overview: ["CELLAR", "SUPPORT"],
  },
  orders: {
    orders: ["CELLAR", "SUPPORT", "ACCOUNTING"],
    packing: ["CELLAR", "SUPPORT"],
    deliveries: ["CELLAR"],
    pickup: ["CELLAR"],
    returns: ["CELLAR", "SUPPORT"],
    counter: ["CELLAR", "SUPPORT"],
  },
  wines: {
    stock: ["CELLAR"],
    stockFile: ["CELLAR"],
    newWine: [],
    wineImport: [],
    wineTerms: [],
  },
  releases: {
    events: [],
    allocations: [],
  },
  customers: {
    customers: ["SUPPORT"],
    customerImport: [],
    customerGroups: [],
    announcements: [],
    coupons: [],
    mails: ["SUPPORT"],
  },
  finances: {
    sales: ["SUPPORT", "ACCOUNTING"],
    payments: ["SUPPORT", "ACCOUNTING"],
    transfers: ["SUPPORT"],
  },
  settings: {
    settings: [],
    deliverySettings: [],
    orderSettings: [],
    legalSettings: [],
    holidays: [],
    staff: [],
    integrations: [],
    opening: [],
    settingsHistory: [],
  },
  machinery: {
    system: [],
    sagas: [],
    deadLetters: [],
    audit: [],
  },
} satisfies Record<string, Record<string, Role[]>>;

export type Group = keyof typeof MENU;

export type Area = { [Name in Group]: keyof (typeof MENU)[Name] }[Group];

export const GROUPS = Object.keys(MENU) as Group[];

export const areasIn = (group: Group) => Object.keys(MENU[group]) as Area[];

const NEEDS: Record<Area, Role[]> = Object.assign({}, ...Object.values(MENU));

/** The areas that a role other than ADMIN can use. */
export const areasOf = (role: Role) =>
  GROUPS.flatMap(areasIn).filter((area) => NEEDS[area].includes(role));

/** The logged-in member of staff. */
export const staff = createStore<Member | undefined>(undefined);

export const has = (...roles: Role[]) => {
  const role = staff.get()?.role;
  return role === "ADMIN" || (role !== undefined && roles.includes(role));
};

export const may = (area: Area) => has(...NEEDS[area]);

/** Only administrators may handle their own orders. The API leaves the customer out of these. */
export const isBarredFrom = (order: Order) => !has("ADMIN") && !order.customerId;

/** Whether the member sees orders and payments without the buttons that change them. */
export const onlyReads = () => staff.get()?.role === "ACCOUNTING";
