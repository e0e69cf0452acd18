import type { Order } from "../common/api";
import type { User, Role } from "../common/user";
import { createStore } from "../common/store";
import roles from "./roles.json";

/** A call that is only for staff. roles.json is generated with the description of the API. */
type Call = keyof typeof roles;

/**
 * The groups are the entries of the menu, and their areas are the tabs above a page. Each area
 * names its main calls, and is shown to the staff who may make them.
 */
const MENU = {
  start: {
    overview: ["GET /api/today"],
  },
  orders: {
    orders: ["GET /api/orders/{id}/actions"],
    packing: ["GET /api/today", "POST /api/orders/{id}/packing-slip"],
    deliveries: ["POST /api/orders/{id}/delivery"],
    pickup: ["GET /api/pickups"],
    withdrawals: ["POST /api/returns/{id}/receipt"],
    pos: ["GET /api/products/shortages"],
  },
  wines: {
    stock: ["GET /api/products/{id}/stock"],
    stockFile: ["POST /api/products/stock-updates/files"],
    newWine: ["POST /api/products"],
    mixedCases: ["POST /api/mixed-cases", "POST /api/settings/pictures"],
    priceChanges: ["GET /api/price-changes"],
    wineImport: ["POST /api/products/imports/jobs"],
    wineTerms: ["PUT /api/products/terms/own"],
  },
  releases: {
    sales: ["POST /api/sales"],
    allocations: ["GET /api/allocations"],
  },
  customers: {
    customers: ["GET /api/customers/directory"],
    customerImport: ["POST /api/users/imports"],
    customerGroups: ["POST /api/customer-groups"],
    announcements: ["GET /api/announcements"],
    coupons: ["POST /api/coupon-campaigns"],
    discountCodes: ["GET /api/discount-codes"],
    discountRules: ["GET /api/discount-rules"],
    emails: ["GET /api/notifications"],
  },
  finances: {
    salesReport: ["GET /api/reports/sales"],
    vat: ["GET /api/reports/vat"],
    payments: ["GET /api/payments/statement"],
    transfers: ["POST /api/orders/{id}/money-entries", "GET /api/payments/statement"],
    bankStatements: ["GET /api/bank-transfers"],
    invoices: ["GET /api/invoices"],
  },
  settings: {
    settings: ["GET /api/settings"],
    deliverySettings: ["PUT /api/settings/delivery"],
    orderSettings: ["PUT /api/settings/times-to-pay"],
    invoiceSettings: ["PUT /api/settings/invoices"],
    legalSettings: ["PUT /api/settings/terms"],
    contentSettings: ["PUT /api/settings/content"],
    holidays: ["PUT /api/holiday"],
    staff: ["GET /api/staff"],
    integrations: ["GET /api/webhooks"],
    opening: ["GET /api/opening"],
    settingsHistory: ["GET /api/settings/changes"],
  },
  machinery: {
    system: ["GET /api/databases"],
    sagas: ["GET /api/sagas"],
    deadLetters: ["GET /api/dead-letters"],
    audit: ["GET /api/audit/latest"],
  },
} satisfies Record<string, Record<string, Call[]>>;

export type Group = keyof typeof MENU;

export type Area = { [Name in Group]: keyof (typeof MENU)[Name] }[Group];

export const GROUPS = Object.keys(MENU) as Group[];

export const areasIn = (group: Group) => Object.keys(MENU[group]) as Area[];

const NEEDS: Record<Area, Call[]> = Object.assign({}, ...Object.values(MENU));

const allows = (role: Role | undefined, calls: Call[]) =>
  role !== undefined && calls.every((call) => roles[call].includes(role));

/** The areas that a role can use. */
export const areasOf = (role: Role) =>
  GROUPS.flatMap(areasIn).filter((area) => allows(role, NEEDS[area]));

/** The logged-in member of staff. */
export const staff = createStore<User | undefined>(undefined);

export const has = (role: Role) => staff.get()?.role === "ADMIN" || staff.get()?.role === role;

export const mayCall = (...calls: Call[]) => allows(staff.get()?.role, calls);

export const may = (area: Area) => mayCall(...NEEDS[area]);

/** Only administrators may handle their own orders. The API leaves the customer out of these. */
export const isBarredFrom = (order: Order) => !has("ADMIN") && !order.customerId;

/** Whether the user sees orders and payments without the buttons that change them. */
export const onlyReads = () => staff.get()?.role === "ACCOUNTING";
