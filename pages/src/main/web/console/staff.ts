import type { Member, Role } from "../common/member";
import { createStore } from "../common/store";

/** The roles that can use each part of the console, besides ADMIN, in the order of the menu. The API
 * checks them again. */
const NEEDS = {
  overview: ["CELLAR", "SUPPORT"],
  customers: ["SUPPORT"],
  packing: ["CELLAR", "SUPPORT"],
  pickup: ["CELLAR"],
  returns: ["CELLAR", "SUPPORT"],
  payments: ["SUPPORT"],
  orders: [],
  events: [],
  allocations: [],
  stock: ["CELLAR"],
  newWine: [],
  coupons: [],
  holidays: [],
  mails: ["SUPPORT"],
  system: [],
  deadLetters: [],
  audit: [],
  staff: [],
} satisfies Record<string, Role[]>;

export type Area = keyof typeof NEEDS;

export const AREAS = Object.keys(NEEDS) as Area[];

/** The menu of a role other than ADMIN. */
export const areasOf = (role: Role) =>
  AREAS.filter((area) => (NEEDS[area] as Role[]).includes(role));

/** The logged-in member of staff. */
export const staff = createStore<Member | undefined>(undefined);

export const has = (...roles: Role[]) => {
  const role = staff.get()?.role;
  return role === "ADMIN" || (role !== undefined && roles.includes(role));
};

export const may = (area: Area) => has(...NEEDS[area]);
