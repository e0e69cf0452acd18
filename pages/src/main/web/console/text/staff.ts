import type { Role } from "../../common/member";
import { t } from "./translate";

/** Staff and their roles. */
export const staff = {
  colleagues: t("Who works here", "직원 목록"),
  noColleagues: t("There are no staff members.", "직원이 없습니다."),
  address: t("Email address", "메일 주소"),
  role: t("Role", "권한"),
  roles: {
    CUSTOMER: t("none", "없음"),
    CELLAR: t("Cellar", "창고"),
    SUPPORT: t("Support", "고객 지원"),
    ADMIN: t("Administrator", "관리자"),
  } satisfies Record<Role, string>,
  roleRights: {
    CELLAR: t(
      "Packs, ships and hands over orders, accepts returns, and receives and corrects stock. Sees customers' names and addresses. Cannot change prices, and can only refund returns.",
      "주문을 포장·발송·전달하고, 반품을 받고, 재고를 입고·정정합니다. 고객의 이름과 주소를 볼 수 있습니다. 가격은 바꿀 수 없고, 환불은 반품에 한합니다.",
    ),
    SUPPORT: t(
      "Answers customers: sees their orders, payments and emails, places, cancels and refunds orders, and downloads the accounting exports. Cannot ship, or change wines and prices.",
      "고객 문의를 처리합니다. 주문·결제·메일을 보고, 주문을 대신 접수하거나 취소·환불하고, 정산 자료를 내려받습니다. 발송하거나 와인과 가격을 바꿀 수는 없습니다.",
    ),
    ADMIN: t(
      "Can do everything, including managing wines, prices, releases, allocations, coupons and stuck orders. Can assign and remove roles, including yours.",
      "모든 일을 할 수 있습니다. 와인과 가격, 선착순 판매, 배정, 쿠폰, 멈춘 주문도 다룹니다. 다른 관리자를 포함해 권한을 주고 거둘 수 있습니다.",
    ),
  } satisfies Record<Exclude<Role, "CUSTOMER">, string>,
  rolePages: (pages: string[]) => t(`Pages: ${pages.join(", ")}.`, `화면: ${pages.join(", ")}.`),
  invited: t("invited", "초대함"),
  invite: t("Invite, or change a role", "초대하거나 권한 바꾸기"),
  inviteHint: t(
    "Existing staff get the new role immediately. Anyone else gets an invitation by email.",
    "직원의 권한은 바로 바뀌고, 다른 분은 메일로 링크를 받습니다",
  ),
  giveRole: t("Assign role", "권한 주기"),
  roleGiven: t("Done.", "처리했습니다."),
  remove: t("Remove", "내보내기"),
  removeTitle: (email: string) =>
    t(`Remove ${email} from the staff?`, `${email}의 권한을 거둘까요?`),
  removeDetail: t(
    "The account becomes an ordinary customer account. Access ends when its current access token expires.",
    "계정은 고객 계정으로 남습니다. 지금의 접근 토큰이 만료되면 접근할 수 없습니다.",
  ),
  roleChanges: t("Changes", "변경 기록"),
  noRoleChanges: t("No roles have been changed.", "바뀐 권한이 없습니다."),
  changedBy: t("By", "바꾼 사람"),
  hasLeft: t("account deleted", "탈퇴함"),
};
