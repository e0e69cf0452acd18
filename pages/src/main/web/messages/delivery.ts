import { number } from "../common/format";
import { inLanguage } from ".";

/** The address, and what follows an order. */
export const delivery = inLanguage({
  en: {
    loading: "Loading",
    earlier: "Earlier addresses",
    present: "The address of this order",
    another: "A new address",
    forget: "Remove this address from the list",
    recipient: "Name",
    phone: "Phone",
    postalCode: "Postal code",
    line1: "Address",
    line2: "Apartment, floor (optional)",
    note: "Note to the courier (optional)",
    notes: ["Please call before you come", "Please ring the bell", "Please come in the afternoon"],
    noted: (note: string) => `Note to the courier: ${note}`,
    placedByStaff: "Our staff placed this order at your request. It binds you only once you pay.",
    abroad: "Send it to another country",
    country: "Country",
    search: "Find your address",
    searchHint: "A road with its number, or a building",
    find: "Find",
    found: (shown: number, total: number) =>
      total === 0
        ? "No address was found. Try other words, or fill in the fields below."
        : total > shown
          ? `The first ${shown} of ${number(total)}. Add words to find yours.`
          : "Choose your address.",
    tooVague: "Please type a road with its number, or a building.",
    noSearch: "The search does not answer. Please fill in the fields below.",
    change: "Change the address",
    changed: "The address is saved.",
    packed: "Your order is packed. Contact us to change its address or to cancel it.",
    again: "Order again",
    notAgain: (wines: string) => `Not available as you ordered it: ${wines}.`,
    restInBasket: "What we have is in your basket",
  },
  ko: {
    loading: "불러오는 중",
    earlier: "최근 배송지",
    present: "현재 배송지",
    another: "새 배송지 입력",
    forget: "최근 배송지에서 삭제",
    recipient: "받는 분",
    phone: "전화번호",
    postalCode: "우편번호",
    line1: "주소",
    line2: "상세 주소 (선택)",
    note: "배송 요청 사항 (선택)",
    notes: ["배송 전에 연락해 주세요", "도착하면 벨을 눌러 주세요", "오후에 배송해 주세요"],
    noted: (note) => `배송 요청 사항: ${note}`,
    placedByStaff: "고객님의 요청으로 직원이 접수한 주문입니다. 결제하셔야 주문이 확정됩니다.",
    abroad: "해외 주소로 받기",
    country: "국가",
    search: "주소 검색",
    searchHint: "도로명과 건물 번호, 또는 건물명",
    find: "검색",
    found: (shown, total) =>
      total === 0
        ? "검색 결과가 없습니다. 다시 검색하시거나 아래에 직접 입력해 주세요."
        : total > shown
          ? `${number(total)}건 중 ${shown}건입니다. 더 자세히 입력해 주세요.`
          : "주소를 선택해 주세요.",
    tooVague: "도로명과 건물 번호, 또는 건물명을 입력해 주세요.",
    noSearch: "지금은 주소를 검색할 수 없습니다. 아래에 직접 입력해 주세요.",
    change: "배송지 변경",
    changed: "배송지가 저장되었습니다.",
    packed: "포장이 완료되었습니다. 배송지 변경이나 주문 취소는 고객센터로 문의해 주세요.",
    again: "재구매",
    notAgain: (wines) => `품절되었거나 수량이 부족한 상품: ${wines}`,
    restInBasket: "구매 가능한 수량을 담은 장바구니 보기",
  },
});
