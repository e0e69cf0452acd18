import { allocations } from "./allocations";
import { announcements } from "./announcements";
import { audit } from "./audit";
import { coupons } from "./coupons";
import { customerList } from "./customerList";
import { customers } from "./customers";
import { databases } from "./databases";
import { deadLetters } from "./deadLetters";
import { files } from "./files";
import { frame } from "./frame";
import { holidays } from "./holidays";
import { lists } from "./lists";
import { mails } from "./mails";
import { mistakes } from "./mistakes";
import { opening } from "./opening";
import { orders } from "./orders";
import { packing } from "./packing";
import { payments } from "./payments";
import { problems } from "./problems";
import { releases } from "./releases";
import { reports } from "./reports";
import { settings } from "./settings";
import { staff } from "./staff";
import { stock } from "./stock";
import { system } from "./system";
import { today } from "./today";
import { wineDetails } from "./wineDetails";
import { wineImport } from "./wineImport";

type Joined<T> = {
  all: T;
  /**
   * Adds a feature's texts. Reusing a name of an earlier feature is a compile error, because it
   * would replace that text.
   */
  and<More>(more: More & { [Name in keyof T]?: never }): Joined<T & More>;
};

const join = <T>(all: T): Joined<T> => ({ all, and: (more) => join({ ...all, ...more }) });

/** All texts of the console. Each feature has its own file in this directory. */
export const text = join(frame)
  .and(allocations)
  .and(announcements)
  .and(audit)
  .and(coupons)
  .and(customerList)
  .and(customers)
  .and(deadLetters)
  .and(files)
  .and(holidays)
  .and(lists)
  .and(mails)
  .and(mistakes)
  .and(opening)
  .and(orders)
  .and(packing)
  .and(payments)
  .and(problems)
  .and(releases)
  .and(reports)
  .and(settings)
  .and(staff)
  .and(stock)
  .and(system)
  .and(databases)
  .and(today)
  .and(wineDetails)
  .and(wineImport).all;
