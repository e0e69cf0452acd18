import { inLanguage, messages } from ".";
import { deadline, duration, number, ordinal, money } from "../common/format";

const onItsWay = {
  en: (amount: number) => `Your refund of ${money(amount)} is on its way.`,
  ko: (amount: number) => `${money(amount)} 환불이 진행 중입니다.`,
};

export const orderTexts = inLanguage({
  en: {
    basket: {
      title: "Basket",
      empty: "Your basket is empty.",
      order: "Order",
      notReserved: "Nothing is set aside for you yet. We do that when you order.",
      remove: "Remove",
    },

    order: {
      title: (id: string) => `Order ${id}`,
      summary: "Order summary",
      priceRose: (before: string) => `The price has risen since you ordered. It was ${before}.`,
      bottlesAt: (count: number, price: string) => `${messages.bottles(count)} at ${price}`,
      coupon: "Coupon",
      discount: "Discount",
      delivery: "Delivery",
      total: "Total",
      vat: "VAT included",
      placed: (date: string, at: string) => `Ordered on ${date} at ${at}`,
      terms: "Terms of this order",
      refunds: {
        REQUESTED: onItsWay.en,
        ACCEPTED: onItsWay.en,
        HELD: (amount: number) =>
          `Your refund of ${money(amount)} waits until your bank has decided about the disputed payment.`,
        FAILED: (amount: number) =>
          `Our refund of ${money(amount)} has not reached you. We still owe it to you, and will get in touch.`,
        SETTLED: (amount: number) => `We refunded ${money(amount)} in another way:`,
        CHARGED_BACK: (amount: number) => `Your bank has returned ${money(amount)} to you.`,
      },
    },

    orders: {
      none: "You have not ordered yet.",
      showWines: "Show wines",
      andMore: (count: number) => `and ${number(count)} more`,
      timeLeft: (seconds: number) =>
        seconds >= 3600
          ? `${duration(seconds)} left to pay`
          : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")} left to pay`,
      pay: "Pay",
      inQueue: (position: number) => `${ordinal(position)} in line`,
      refunded: "Refunded",
      statuses: {
        PENDING: "Being checked",
        RESERVED: "In line",
        NOTPAYED: "To be paid",
        PAYING: "Being paid",
        PREPARING: "Getting ready",
        SHIPPING: "On its way",
        DELIVERED: "Arrived",
        READY: "Ready for pick-up",
        COLLECTED: "Picked up",
        STOCK_OUT: "Not enough stock",
        TIMEOUT: "Not paid in time",
        CANCELLED: "Cancelled",
      },
    },

    withdrawal: {
      button: "Give it back",
      title: (wine: string) => `Give ${wine} back?`,
      detail: (price: string) =>
        `Bring or send the unopened bottles to us. The address is at the foot of this page. When we have them, we refund ${price} for each.`,
      until: (day: string) => `You can ask for this until ${day}.`,
      keep: "Keep the wine",
      requested: (count: number) =>
        `We are waiting for ${messages.bottles(count)} that you give back. Then we refund you.`,
      allBack: "Everything was given back",
    },

    pay: {
      title: "Pay",
      refused: "The payment was not completed.",
      back: "Back to the order",
      tryAgain: "Try again",
      payer: "The payment company asks who is paying.",
      phone: "Mobile number",
    },

    timeline: {
      comesNext: "Next",
      placed: "We have your order.",
      setAside: (count: number) =>
        `${messages.bottles(count)} ${count === 1 ? "is" : "are"} set aside for you.`,
      inQueue: "Sold out. You joined the line.",
      stockBack: "The wine is on sale again.",
      couponUsed: (amount: number) => `Your coupon takes ${money(amount)} off.`,
      couponBack: "You can use your coupon again.",
      couponLost: "Your coupon could no longer be used. The order stands at the full price.",
      toPay: (amount: number, due: string | undefined) =>
        due ? `Pay ${money(amount)} by ${deadline(due)}.` : `${money(amount)} to pay.`,
      approved: "Your bank approved the payment.",
      paid: (amount: number) => `You paid ${money(amount)}.`,
      refunded: (amount: number) =>
        `We refunded ${money(amount)}. Your bank may take a few days to show it.`,
      shipped: (shipment: { carrier: string; trackingNumber: string } | undefined) =>
        shipment ? `Sent with ${shipment.carrier}, ${shipment.trackingNumber}.` : "Sent.",
      addressChanged: "The delivery details were changed.",
      notShipped: "It had not been sent after all.",
      delivered: "Your wine has arrived.",
      ready: "Your wine is ready at the shop.",
      collected: "You picked up your wine.",
      ended: "The order ended.",
      endedFree: "The order ended. You pay nothing for it.",
      refused: {
        STOCK_OUT: "There was not enough left.",
        COUPON_REJECTED:
          "Your coupon could not be used: unknown, used, expired, or for larger orders.",
        PRODUCT_NOT_FOUND: "This wine is no longer sold.",
        PAYMENT_TIMEOUT: "Not paid in time.",
        CUSTOMER_REQUEST: "You cancelled the order.",
        OPERATOR: "We had to cancel the order.",
        INELIGIBLE: "This release is not open to you.",
        OVERDUE: "It took us too long.",
        STOCK_LOST: "The payment came too late. You pay nothing.",
        WAIT_EXPIRED: "No wine came in in time.",
      },
      next: {
        PENDING: "We check whether we have the wine.",
        RESERVED: "We set wine aside in order as it comes in.",
        NOTPAYED: "Once you have paid, the shop gets your wine ready.",
        PAYING: "We take the payment.",
        PREPARING: "The shop gets it ready.",
        READY: "Pick it up at the shop.",
        SHIPPING: "It is brought to your door.",
        COLLECTED: "",
        DELIVERED: "",
        STOCK_OUT: "",
        TIMEOUT: "",
        CANCELLED: "",
      },
    },
  },
  ko: {
    basket: {
      title: "장바구니",
      empty: "장바구니에 담긴 상품이 없습니다.",
      order: "주문",
      notReserved: "장바구니에 담은 와인은 주문 전에 품절될 수 있습니다.",
      remove: "삭제",
    },

    order: {
      title: (id) => `주문 ${id}`,
      summary: "주문 정보",
      priceRose: (before) => `주문하신 뒤 가격이 올랐습니다. 이전 가격은 ${before}입니다.`,
      bottlesAt: (count, price) => `${price} × ${messages.bottles(count)}`,
      coupon: "쿠폰",
      discount: "할인",
      delivery: "배송비",
      total: "합계",
      vat: "부가세 포함",
      placed: (date, at) => `${date} ${at} 주문`,
      terms: "이 주문의 이용약관",
      refunds: {
        REQUESTED: onItsWay.ko,
        ACCEPTED: onItsWay.ko,
        HELD: (amount) => `${money(amount)} 환불은 카드사의 이의 제기 심사가 끝난 뒤 진행됩니다.`,
        FAILED: (amount) =>
          `환불 금액(${money(amount)})이 전달되지 않았습니다. 연락드린 뒤 다시 환불해 드리겠습니다.`,
        SETTLED: (amount) => `${money(amount)} 환불을 다른 방법으로 마쳤습니다:`,
        CHARGED_BACK: (amount) => `${money(amount)} 결제는 카드사에서 취소되었습니다.`,
      },
    },

    orders: {
      none: "주문 내역이 없습니다.",
      showWines: "와인 보기",
      andMore: (count) => `외 ${number(count)}종`,
      timeLeft: (seconds) =>
        seconds >= 3600
          ? `${duration(seconds)} 안에 결제`
          : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")} 안에 결제`,
      pay: "결제하기",
      inQueue: (position) => `${ordinal(position)} 대기 중`,
      refunded: "환불",
      statuses: {
        PENDING: "확인 중",
        RESERVED: "대기 중",
        NOTPAYED: "결제 전",
        PAYING: "결제 중",
        PREPARING: "준비 중",
        SHIPPING: "배송 중",
        DELIVERED: "배송 완료",
        READY: "픽업 가능",
        COLLECTED: "수령 완료",
        STOCK_OUT: "재고 부족",
        TIMEOUT: "결제 시간 지남",
        CANCELLED: "주문 취소",
      },
    },

    withdrawal: {
      button: "반품 신청",
      title: (wine) => `${wine} 반품`,
      detail: (price) =>
        `개봉하지 않은 와인을 페이지 하단의 주소로 가져오시거나 보내 주세요. 와인을 받으면 한 병에 ${price}을 환불해 드립니다.`,
      until: (day) => `${day}까지 신청하실 수 있습니다.`,
      keep: "닫기",
      requested: (count) => `${count}병의 반품이 접수되었습니다. 와인이 도착하면 환불해 드립니다.`,
      allBack: "전체 반품",
    },

    pay: {
      title: "결제",
      refused: "결제가 끝나지 않았습니다.",
      back: "주문으로 돌아가기",
      tryAgain: "다시 시도",
      payer: "결제사에 전달할 구매자 정보입니다.",
      phone: "휴대폰 번호",
    },

    timeline: {
      comesNext: "다음",
      placed: "주문이 접수되었습니다.",
      setAside: (count) => `와인 ${messages.bottles(count)}을 고객님 앞으로 확보했습니다.`,
      inQueue: "품절되어 대기 신청이 접수되었습니다.",
      stockBack: "와인 배정이 취소되었습니다.",
      couponUsed: (amount) => `쿠폰으로 ${money(amount)}을 할인했습니다.`,
      couponBack: "쿠폰이 복원되었습니다.",
      couponLost: "쿠폰을 쓸 수 없게 되어 할인 없는 금액으로 주문이 유지됩니다.",
      toPay: (amount, due) =>
        due
          ? `${deadline(due)}까지 ${money(amount)}을 결제하시면 됩니다.`
          : `결제하실 금액은 ${money(amount)}입니다.`,
      approved: "카드사가 결제를 승인했습니다.",
      paid: (amount) => `${money(amount)}을 결제했습니다.`,
      refunded: (amount) =>
        `${money(amount)}을 돌려 드렸습니다. 카드사에 따라 며칠 걸릴 수 있습니다.`,
      shipped: (shipment) =>
        shipment
          ? `발송되었습니다. ${shipment.carrier} ${shipment.trackingNumber}`
          : "발송되었습니다.",
      addressChanged: "배송 정보가 변경되었습니다.",
      notShipped: "발송 전 상태로 정정되었습니다.",
      delivered: "배송이 완료되었습니다.",
      ready: "매장에 와인이 준비되었습니다.",
      collected: "매장에서 수령하셨습니다.",
      ended: "주문이 종료되었습니다.",
      endedFree: "주문이 종료되었습니다. 내실 금액은 없습니다.",
      refused: {
        STOCK_OUT: "재고가 부족했습니다.",
        COUPON_REJECTED:
          "사용할 수 없는 쿠폰입니다. 쿠폰 번호, 사용 여부, 유효 기간, 최소 주문 금액을 확인해 주세요.",
        PRODUCT_NOT_FOUND: "판매가 종료된 와인입니다.",
        PAYMENT_TIMEOUT: "제시간에 결제되지 않았습니다. 내실 금액은 없습니다.",
        CUSTOMER_REQUEST: "고객님이 주문을 취소하셨습니다.",
        OPERATOR: "판매자 사정으로 주문이 취소되었습니다.",
        INELIGIBLE: "이번 판매에는 참여하실 수 없습니다.",
        OVERDUE: "주문 처리가 지연되었습니다.",
        STOCK_LOST: "결제가 너무 늦게 확인되었습니다. 내실 금액은 없습니다.",
        WAIT_EXPIRED: "대기 기간 안에 와인이 입고되지 않았습니다.",
      },
      next: {
        PENDING: "재고를 확인합니다.",
        RESERVED: "재입고되면 순서대로 배정합니다.",
        NOTPAYED: "결제하시면 매장에서 준비합니다.",
        PAYING: "결제를 마무리합니다.",
        PREPARING: "매장에서 준비합니다.",
        READY: "매장에서 받으시면 됩니다.",
        SHIPPING: "배송지로 배송합니다.",
        COLLECTED: "",
        DELIVERED: "",
        STOCK_OUT: "",
        TIMEOUT: "",
        CANCELLED: "",
      },
    },
  },
});
