import { allocations } from "./allocations";
import { audit } from "./audit";
import { coupons } from "./coupons";
import { customers } from "./customers";
import { deadLetters } from "./deadLetters";
import { frame } from "./frame";
import { holidays } from "./holidays";
import { lists } from "./lists";
import { mails } from "./mails";
import { mistakes } from "./mistakes";
import { orders } from "./orders";
import { packing } from "./packing";
import { payments } from "./payments";
import { problems } from "./problems";
import { releases } from "./releases";
import { staff } from "./staff";
import { stock } from "./stock";
import { system } from "./system";
import { today } from "./today";

type Joined<T> = {
  all: T;
  /** A name that an earlier feature uses does not compile, because it would replace that text. */
  and<More>(more: More & { [Name in keyof T]?: never }): Joined<T & More>;
};

const join = <T>(all: T): Joined<T> => ({ all, and: (more) => join({ ...all, ...more }) });

/** All texts of the console. Each feature has its own file in this directory. */
export const text = join(frame)
  .and(allocations)
  .and(audit)
  .and(coupons)
  .and(customers)
  .and(deadLetters)
  .and(holidays)
  .and(lists)
  .and(mails)
  .and(mistakes)
  .and(orders)
  .and(packing)
  .and(payments)
  .and(problems)
  .and(releases)
  .and(staff)
  .and(stock)
  .and(system)
  .and(today).all;
