import "../common/tokens.css";
import "../common/components.css";
import "./console.css";
import { render, type ComponentType } from "preact";
import { messages } from "../messages";
import { Router } from "../common/router";
import { AllocationPage } from "./allocation/AllocationPage";
import { AllocationsPage } from "./allocation/AllocationsPage";
import { AuditPage } from "./AuditPage";
import { CouponsPage } from "./CouponsPage";
import { CustomerPage } from "./customer/CustomerPage";
import { CustomersPage } from "./customer/CustomersPage";
import { DeadLettersPage } from "./DeadLettersPage";
import { HolidaysPage } from "./HolidaysPage";
import { Layout } from "./Layout";
import { MailsPage } from "./MailsPage";
import { OrderPage } from "./order/OrderPage";
import { OrdersPage } from "./order/OrdersPage";
import { PackingPage } from "./order/PackingPage";
import { BenchPage } from "./packing/BenchPage";
import { SlipsPage } from "./packing/SlipsPage";
import { PaymentsPage } from "./order/PaymentsPage";
import { PickupPage } from "./order/PickupPage";
import { ReturnsPage } from "./order/ReturnsPage";
import paths from "./paths.json";
import { EventPage } from "./release/EventPage";
import { EventsPage } from "./release/EventsPage";
import { may, type Area } from "./staff";
import { StaffPage } from "./StaffPage";
import { NewWinePage } from "./stock/NewWinePage";
import { StockPage } from "./stock/StockPage";
import { WinePage } from "./stock/WinePage";
import { SystemPage } from "./SystemPage";
import { text } from "./text";
import { TodayPage } from "./TodayPage";
import { Board } from "./Board";

/** The pages by the names in paths.json, which the server reads, too. A path without a page does
 * not compile. */
const pages: Record<keyof typeof paths, [partOf: Area, Page: ComponentType<any>]> = {
  overview: ["overview", TodayPage],
  customers: ["customers", CustomersPage],
  customer: ["customers", CustomerPage],
  packing: ["packing", PackingPage],
  slips: ["packing", SlipsPage],
  bench: ["packing", BenchPage],
  pickup: ["pickup", PickupPage],
  returns: ["returns", ReturnsPage],
  payments: ["payments", PaymentsPage],
  orders: ["orders", OrdersPage],
  order: ["packing", OrderPage],
  events: ["events", EventsPage],
  event: ["events", EventPage],
  allocations: ["allocations", AllocationsPage],
  allocation: ["allocations", AllocationPage],
  stock: ["stock", StockPage],
  wine: ["stock", WinePage],
  newWine: ["newWine", NewWinePage],
  coupons: ["coupons", CouponsPage],
  holidays: ["holidays", HolidaysPage],
  mails: ["mails", MailsPage],
  system: ["system", SystemPage],
  deadLetters: ["deadLetters", DeadLettersPage],
  audit: ["audit", AuditPage],
  staff: ["staff", StaffPage],
};

const NotFoundPage = () => <Board title={text.notFound} />;

const AllowedPages = () => (
  <Router
    routes={Object.entries(pages)
      .filter(([, [area]]) => may(area))
      .map(([name, [, Page]]) => [paths[name as keyof typeof paths], Page])}
    NotFound={NotFoundPage}
  />
);

Object.assign(messages.problems, text.problems);
document.body.className = "dense";
render(
  <Layout>
    <AllowedPages />
  </Layout>,
  document.body,
);
