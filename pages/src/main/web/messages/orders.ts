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
      coupon: {
        code: "Coupon code",
        apply: "Apply",
        signIn: "Sign in to apply",
        applied: "The coupon has been applied.",
        unknown:
          "We could not find this code among your coupons. Check it for typos. A coupon only works for the account that claimed it.",
        used: "This coupon has already been used.",
        expired: "This coupon has expired.",
        notYet: (from: string) => `This coupon is valid from ${from}.`,
        minimum: (amount: string) => `This coupon is for orders of ${amount} or more.`,
        notLoaded: "We could not load your coupons. Please try again in a moment.",
      },
    },

    order: {
      title: (id: string) => `Order ${id}`,
      summary: "Order summary",
      priceRose: (before: string) => `The price has risen since you ordered. It was ${before}.`,
      unitsAt: (count: number, price: string, pack?: number): string =>
        `${messages.units(count, pack)} at ${price}`,
      coupon: "Coupon",
      discount: "Discount",
      delivery: "Delivery",
      total: "Total",
      vat: "VAT included",
      placed: (date: string, at: string) => `Ordered on ${date} at ${at}`,
      terms: "Terms of this order",
      couponLapsed:
        "The order has become too small for its coupon. You can use the coupon again while it is valid.",
      replacement: "This is a replacement, at no charge.",
      replaced: "View the original order",
      refunds: {
        REQUESTED: onItsWay.en,
        ACCEPTED: onItsWay.en,
        HELD: (amount: number) =>
          `Your refund of ${money(amount)} is on hold until your bank or our staff have finished checking the payment.`,
        FAILED: (amount: number) =>
          `Our refund of ${money(amount)} has not reached you. We will contact you to arrange it.`,
        SETTLED: (amount: number) => `We refunded ${money(amount)} by another method:`,
        CHARGED_BACK: (amount: number) => `Your bank has returned ${money(amount)} to you.`,
      },
    },

    orders: {
      none: "You have not placed any orders yet.",
      showWines: "Browse wines",
      andMore: (count: number) => `and ${number(count)} more`,
      timeLeft: (seconds: number) =>
        seconds >= 3600
          ? `${duration(seconds)} left to pay`
          : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")} left to pay`,
      pay: "Pay",
      inQueue: (position: number) => `${ordinal(position)} in the queue`,
      refunded: "Refunded",
      statuses: {
        PENDING: "Being checked",
        RESERVED: "In the queue",
        NOTPAYED: "Awaiting payment",
        PAYING: "Processing payment",
        PREPARING: "Being prepared",
        SHIPPING: "On its way",
        DELIVERED: "Delivered",
        READY: "Ready for pick-up",
        COLLECTED: "Picked up",
        STOCK_OUT: "Not enough stock",
        TIMEOUT: "Not paid in time",
        CANCELLED: "Cancelled",
      },
    },

    shrinking: {
      cancelWine: "Cancel this wine",
      cancelSome: "Cancel bottles",
      title: (wine: string) => `Cancel ${wine}?`,
      keep: "Keep the wine",
      losesCoupon: (discount: string) =>
        `The rest of your order is below the minimum for your coupon, so it loses its discount of ${discount}.`,
      losesFreeDelivery: (cost: string) =>
        `The rest of your order is below the minimum for free delivery, so delivery costs ${cost}.`,
      unpaid: (total: string) =>
        `You will have ${total} to pay, and the bottles will go back on sale. This cannot be undone.`,
      paid: (refund: string) =>
        `We will refund ${refund}, and the bottles will go back on sale. This cannot be undone.`,
      costsMore: (amount: string) =>
        `The rest would cost ${amount} more than you have paid. Please keep these bottles, or cancel the whole order and order again.`,
    },

    withdrawal: {
      button: "Return this wine",
      title: (wine: string) => `Return ${wine}?`,
      detail: (refund: string) =>
        `Bring or send the unopened bottles to us. Our address is at the bottom of this page. Once we receive them, we will refund ${refund}.`,
      until: (day: string) => `You can request a return until ${day}.`,
      keep: "Keep the wine",
      requested: (count: number, pack?: number): string =>
        `You are returning ${messages.units(count, pack)}. We will refund you once your return arrives.`,
      refundedInAdvance: "We have already refunded your return, and are waiting for the wine.",
      allBack: "Everything has been returned",
    },

    pay: {
      title: "Pay",
      refused: "The payment was not completed.",
      back: "Back to the order",
      tryAgain: "Try again",
      payer: "The payment provider needs the payer's details.",
      phone: "Mobile number",
    },

    timeline: {
      comesNext: "Next",
      placed: "We received your order.",
      setAside: (count: number) =>
        `${messages.bottles(count)} ${count === 1 ? "is" : "are"} set aside for you.`,
      inQueue: "The wine was sold out, so you joined the queue.",
      stockBack: "The wine is back on sale.",
      couponUsed: (amount: number) => `Your coupon saves you ${money(amount)}.`,
      couponBack: "You can use your coupon again.",
      couponLost: "Your coupon was no longer valid, so the full price applies.",
      toPay: (amount: number, due: string | undefined) =>
        due ? `Pay ${money(amount)} by ${deadline(due)}.` : `${money(amount)} to pay.`,
      approved: "Your bank approved the payment.",
      paid: (amount: number) => `You paid ${money(amount)}.`,
      refunded: (amount: number) =>
        `We refunded ${money(amount)}. It may take a few days to appear on your statement.`,
      shipped: (shipment: { carrier: string; trackingNumber: string } | undefined) =>
        shipment ? `Shipped with ${shipment.carrier}, ${shipment.trackingNumber}.` : "Shipped.",
      addressChanged: "The delivery details were changed.",
      notShipped: "Correction: your order has not been shipped yet.",
      delivered: "Your wine has arrived.",
      ready: "Your wine is ready at the shop.",
      moreTimeToCollect: "You have more time to pick up your wine.",
      collected: "You picked up your wine.",
      ended: "The order was closed.",
      endedFree: "The order was closed. You will not be charged for it.",
      refused: {
        STOCK_OUT: "There was not enough stock.",
        COUPON_REJECTED:
          "Your coupon could not be used. It may be invalid, already used, expired, or only for larger orders.",
        PRODUCT_NOT_FOUND: "This wine is no longer sold.",
        PAYMENT_TIMEOUT: "The order was not paid in time.",
        CUSTOMER_REQUEST: "You cancelled the order.",
        OPERATOR: "We had to cancel the order.",
        INELIGIBLE: "This release is not open to you.",
        OVERDUE: "We took too long to process your order.",
        STOCK_LOST: "Your payment arrived too late. You will not be charged.",
        WAIT_EXPIRED: "The wine did not come back in stock in time.",
      },
      next: {
        PENDING: "We will check that the wine is in stock.",
        RESERVED: "When new bottles arrive, they go to the queue in order.",
        NOTPAYED: "Once you have paid, we will prepare your order.",
        PAYING: "We will process your payment.",
        PREPARING: "We will prepare your order.",
        READY: "Pick it up at the shop.",
        SHIPPING: "It will be delivered to your door.",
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
      coupon: {
        code: "쿠폰 번호",
        apply: "적용",
        signIn: "로그인하고 적용",
        applied: "쿠폰을 적용했습니다.",
        unknown:
          "보유하신 쿠폰 중에 이 번호가 없습니다. 번호를 다시 확인해 주세요. 쿠폰은 받으신 계정에서만 사용하실 수 있습니다.",
        used: "이미 사용한 쿠폰입니다.",
        expired: "사용 기간이 지난 쿠폰입니다.",
        notYet: (from) => `${from}부터 사용하실 수 있는 쿠폰입니다.`,
        minimum: (amount) => `${amount} 이상 주문에 사용하실 수 있는 쿠폰입니다.`,
        notLoaded: "쿠폰을 불러오지 못했습니다. 잠시 후 다시 시도해 주세요.",
      },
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
      unitsAt: (count, price, pack) => `${price} × ${messages.units(count, pack)}`,
      coupon: "쿠폰",
      discount: "할인",
      delivery: "배송비",
      total: "합계",
      vat: "부가세 포함",
      placed: (date, at) => `${date} ${at} 주문`,
      terms: "이 주문의 이용약관",
      couponLapsed:
        "주문 금액이 줄어 쿠폰 적용이 취소되었습니다. 쿠폰은 유효 기간 안에 다시 사용하실 수 있습니다.",
      replacement: "무상 교환 주문입니다.",
      replaced: "원래 주문 보기",
      refunds: {
        REQUESTED: onItsWay.ko,
        ACCEPTED: onItsWay.ko,
        HELD: (amount) =>
          `${money(amount)} 환불은 카드사 또는 매장의 결제 확인이 끝난 뒤 진행됩니다.`,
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

    shrinking: {
      cancelWine: "부분 취소",
      cancelSome: "부분 취소",
      title: (wine) => `${wine} 주문을 취소하시겠습니까?`,
      keep: "주문 유지",
      losesCoupon: (discount) =>
        `남은 주문이 쿠폰의 최소 주문 금액에 미치지 못해 ${discount} 할인이 취소됩니다.`,
      losesFreeDelivery: (cost) =>
        `남은 주문이 무료 배송 기준에 미치지 못해 배송비 ${cost}이 부과됩니다.`,
      unpaid: (total) =>
        `결제하실 금액은 ${total}이 되며, 와인은 다시 판매합니다. 되돌릴 수 없습니다.`,
      paid: (refund) => `${refund}을 돌려 드리고, 와인은 다시 판매합니다. 되돌릴 수 없습니다.`,
      costsMore: (amount) =>
        `남은 주문의 금액이 결제하신 금액보다 ${amount} 많아집니다. 주문을 유지하시거나, 전체 취소 후 다시 주문해 주세요.`,
    },

    withdrawal: {
      button: "반품 신청",
      title: (wine) => `${wine} 반품`,
      detail: (refund) =>
        `개봉하지 않은 와인을 페이지 하단의 주소로 가져오시거나 보내 주세요. 와인을 받으면 ${refund}을 환불해 드립니다.`,
      until: (day) => `${day}까지 신청하실 수 있습니다.`,
      keep: "닫기",
      requested: (count, pack) =>
        `${messages.units(count, pack)}의 반품이 접수되었습니다. 와인이 도착하면 환불해 드립니다.`,
      refundedInAdvance: "반품하실 와인을 먼저 환불해 드렸습니다. 와인을 보내 주세요.",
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
      moreTimeToCollect: "수령 기한이 연장되었습니다.",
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
