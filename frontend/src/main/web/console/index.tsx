import { shop } from "../common/shop";
import "../common/tokens.css";
import "../common/components.css";
import "../common/components.later.css";
import "./console.css";
import { render, type ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { messages } from "../messages";
import { go, Router, url } from "../common/router";
import { AllocationPage } from "./allocation/AllocationPage";
import { AllocationsPage } from "./allocation/AllocationsPage";
import { NewAllocationPage } from "./allocation/NewAllocationPage";
import { AnnouncementPage } from "./announcement/AnnouncementPage";
import { AnnouncementsPage } from "./announcement/AnnouncementsPage";
import { AuditPage } from "./AuditPage";
import { PosPage } from "./pos/PosPage";
import { StockFilePage } from "./pos/StockFilePage";
import { CouponsPage } from "./CouponsPage";
import { DiscountCodesPage } from "./DiscountCodesPage";
import { DiscountRulesPage } from "./DiscountRulesPage";
import { MixedCasesPage } from "./MixedCasesPage";
import { CustomerPage } from "./customer/CustomerPage";
import { CustomersPage } from "./customer/CustomersPage";
import { GroupsPage } from "./customer/GroupsPage";
import { ImportPage } from "./customer/ImportPage";
import { DeadLettersPage } from "./DeadLettersPage";
import { HolidaysPage } from "./HolidaysPage";
import { Layout } from "./Layout";
import { EmailsPage } from "./EmailsPage";
import { OpeningPage } from "./opening/OpeningPage";
import { DeliveriesPage } from "./order/DeliveriesPage";
import { OrderPage } from "./order/OrderPage";
import { OrdersPage } from "./order/OrdersPage";
import { PackingPage } from "./order/PackingPage";
import { BenchPage } from "./packing/BenchPage";
import { SlipsPage } from "./packing/SlipsPage";
import { PaymentsPage } from "./order/PaymentsPage";
import { PickupPage } from "./order/PickupPage";
import { WithdrawalsPage } from "./order/WithdrawalsPage";
import { SagasPage } from "./saga/SagasPage";
import { TransfersPage } from "./order/TransfersPage";
import paths from "./paths.json";
import { PriceChangePage } from "./prices/PriceChangePage";
import { PriceChangesPage } from "./prices/PriceChangesPage";
import { SalePage } from "./release/SalePage";
import { SalesPage } from "./release/SalesPage";
import { ChangePlanPage, NewPlanPage } from "./release/PlanPage";
import { SalesReportPage } from "./reports/SalesReportPage";
import { VatPage } from "./reports/VatPage";
import { may, type Area } from "./staff";
import { ContentSettingsPage } from "./settings/ContentSettingsPage";
import { DeliverySettingsPage } from "./settings/DeliverySettingsPage";
import { InvoicesPage } from "./invoice/InvoicesPage";
import { InvoiceSettingsPage } from "./settings/InvoiceSettingsPage";
import { LegalSettingsPage } from "./settings/LegalSettingsPage";
import { OrderSettingsPage } from "./settings/OrderSettingsPage";
import { SettingsHistoryPage } from "./settings/SettingsHistoryPage";
import { ShopSettingsPage } from "./settings/ShopSettingsPage";
import { IntegrationsPage } from "./integrations/IntegrationsPage";
import { WebhookPage } from "./integrations/WebhookPage";
import { StaffPage } from "./StaffPage";
import { NewWinePage } from "./stock/NewWinePage";
import { StockPage } from "./stock/StockPage";
import { TermsPage } from "./stock/TermsPage";
import { WineImportPage } from "./stock/WineImportPage";
import { WinePage } from "./stock/WinePage";
import { SystemPage } from "./SystemPage";
import { text } from "./text";
import { TodayPage } from "./TodayPage";
import { BankStatementsPage } from "./bank/BankStatementsPage";
import { Board } from "./Board";

/**
 * The pages by their names in paths.json, which the gateway reads too. The type makes a path
 * without a page a compile error.
 */
const pages: Record<keyof typeof paths, [partOf: Area, Page: ComponentType<any>]> = {
  // Until the shop has opened, an administrator's first page is the opening checklist.
  overview: ["overview", () => (!shop.open && may("opening") ? <OpeningPage /> : <TodayPage />)],
  customers: ["customers", CustomersPage],
  customer: ["customers", CustomerPage],
  customerGroups: ["customerGroups", GroupsPage],
  customerImport: ["customerImport", ImportPage],
  packing: ["packing", PackingPage],
  slips: ["packing", SlipsPage],
  bench: ["packing", BenchPage],
  deliveries: ["deliveries", DeliveriesPage],
  pickup: ["pickup", PickupPage],
  withdrawals: ["withdrawals", WithdrawalsPage],
  payments: ["payments", PaymentsPage],
  transfers: ["transfers", TransfersPage],
  bankStatements: ["bankStatements", BankStatementsPage],
  invoices: ["invoices", InvoicesPage],
  orders: ["orders", OrdersPage],
  order: ["orders", OrderPage],
  sales: ["sales", SalesPage],
  newSale: ["sales", NewPlanPage],
  salePlan: ["sales", ChangePlanPage],
  sale: ["sales", SalePage],
  allocations: ["allocations", AllocationsPage],
  newAllocation: ["allocations", NewAllocationPage],
  allocation: ["allocations", AllocationPage],
  announcements: ["announcements", AnnouncementsPage],
  announcement: ["announcements", AnnouncementPage],
  stock: ["stock", StockPage],
  wine: ["stock", WinePage],
  newWine: ["newWine", NewWinePage],
  priceChanges: ["priceChanges", PriceChangesPage],
  priceChange: ["priceChanges", PriceChangePage],
  wineImport: ["wineImport", WineImportPage],
  pos: ["pos", PosPage],
  stockFile: ["stockFile", StockFilePage],
  wineTerms: ["wineTerms", TermsPage],
  coupons: ["coupons", CouponsPage],
  discountCodes: ["discountCodes", DiscountCodesPage],
  discountRules: ["discountRules", DiscountRulesPage],
  mixedCases: ["mixedCases", MixedCasesPage],
  salesReport: ["salesReport", SalesReportPage],
  vat: ["vat", VatPage],
  opening: ["opening", OpeningPage],
  settings: ["settings", ShopSettingsPage],
  deliverySettings: ["deliverySettings", DeliverySettingsPage],
  orderSettings: ["orderSettings", OrderSettingsPage],
  invoiceSettings: ["invoiceSettings", InvoiceSettingsPage],
  legalSettings: ["legalSettings", LegalSettingsPage],
  contentSettings: ["contentSettings", ContentSettingsPage],
  settingsHistory: ["settingsHistory", SettingsHistoryPage],
  holidays: ["holidays", HolidaysPage],
  emails: ["emails", EmailsPage],
  system: ["system", SystemPage],
  sagas: ["sagas", SagasPage],
  deadLetters: ["deadLetters", DeadLettersPage],
  audit: ["audit", AuditPage],
  integrations: ["integrations", IntegrationsPage],
  webhook: ["integrations", WebhookPage],
  staff: ["staff", StaffPage],
};

function NotFoundPage() {
  // Accounting has no tasks of the day, so its first page is the sales report.
  const isFirstPage = url.use().pathname === paths.overview;
  useEffect(() => void (isFirstPage && go(paths.salesReport, "replace")), [isFirstPage]);
  return isFirstPage ? null : <Board title={text.notFound} />;
}

const AllowedPages = () => (
  <Router
    routes={Object.entries(pages)
      .filter(([, [area]]) => may(area))
      .map(([name, [, Page]]) => [paths[name as keyof typeof paths], Page])}
    NotFound={NotFoundPage}
  />
);

function areaAt(pathname: string): Area | undefined {
  const name = (Object.keys(pages) as (keyof typeof paths)[]).find((it) =>
    new RegExp(`^${paths[it].replace("{id}", "[^/]+")}$`).test(pathname),
  );
  return name && pages[name][0];
}

const Console = () => (
  <Layout area={areaAt(url.use().pathname)}>
    <AllowedPages />
  </Layout>
);

Object.assign(messages.problems, text.problems);
document.body.className = "dense";
render(<Console />, document.body);
