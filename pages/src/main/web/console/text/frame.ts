import type { Area } from "../staff";
import { t } from "./translate";

/** The menu, and what the console says instead of a page. */
export const frame = {
  menu: t("Operations", "운영 메뉴"),
  areas: {
    overview: t("Today", "오늘"),
    customers: t("Customers", "고객"),
    packing: t("Packing", "포장"),
    pickup: t("Pick-up", "방문 수령"),
    returns: t("Returns", "반품"),
    payments: t("Payments", "결제"),
    orders: t("Orders", "주문"),
    events: t("Releases", "선착순 판매"),
    allocations: t("Allocations", "배정"),
    stock: t("Stock", "재고"),
    newWine: t("Add a wine", "와인 등록"),
    coupons: t("Coupons", "쿠폰"),
    holidays: t("Holidays", "휴무"),
    mails: t("Emails", "메일"),
    system: t("System", "시스템"),
    deadLetters: t("Dead letters", "실패 메시지"),
    audit: t("Audit", "점검"),
    staff: t("Staff", "직원"),
  } satisfies Record<Area, string>,
  faultPanel: t("Faults", "장애 실험"),
  signOut: t("Sign out", "로그아웃"),
  notStaff: t("This page is for staff", "직원용 화면입니다"),
  notStaffDetail: (email: string) =>
    t(
      `You are signed in as ${email}. An administrator can give this account a role.`,
      `${email} 계정으로 로그인했습니다. 관리자가 이 계정에 권한을 줄 수 있습니다.`,
    ),
  notFound: t("There is no such page", "없는 화면입니다"),
  away: t("The shop does not answer", "연결할 수 없습니다"),
};
