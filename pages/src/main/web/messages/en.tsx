import type { ComponentChildren as Words } from "preact";
import { isKorean } from "../common/shop";
import { day, isInWon, longDay, number, ordinal, time, money } from "../common/format";

const plural = (count: number, one: string, many: string) => (count === 1 ? one : many);
const bottles = (count: number) => plural(count, "1 bottle", `${number(count)} bottles`);
const people = (count: number) => plural(count, "one person", `${number(count)} people`);
const are = (count: number) => plural(count, "is", "are");

export const en = {
  days: (count: number) => plural(count, "day", "days"),
  bottles,
  photoOf: (wine: string) => `Photo of ${wine}`,
  left: "left",

  layout: {
    skip: "Skip to content",
    trial: "This shop is being tried out. It takes test payments only, and sends no order.",
    mainMenu: "Main",
    wines: "Wines",
    releases: "Releases",
    orders: "Orders",
    basket: (bottles: number) => `Basket ${number(bottles)}`,
    signIn: "Sign in",
    adultsOnly: "We sell to adults only. Drinking too much harms your health.",
    about: "About",
    firstCome: "How first come, first served works",
  },

  seller: {
    representative: (name: string) => `represented by ${name}`,
    businessNumber: (number: string) => `business registration ${number}`,
    mailOrderNumber: (number: string) => `mail-order report ${number}`,
  },
  legal: {
    terms: "Terms",
    privacy: "Privacy policy",
    version: (version: string) => `Version ${version}`,
    versions: "All versions",
  },

  away: {
    title: "We cannot be reached right now",
    text: "Your orders and your basket are safe. This page goes on by itself as soon as it can.",
    notice: "No connection to the shop. This page goes on by itself as soon as it can.",
  },
  notFound: {
    title: "There is no such page",
    text: "The address may be mistyped, or the wine may no longer be sold.",
    search: "Search all wines",
  },

  types: {
    RED: "Red",
    WHITE: "White",
    ROSE: "Rosé",
    SPARKLING: "Sparkling",
    DESSERT: "Dessert",
    FORTIFIED: "Fortified",
  },

  shelf: {
    title: "Wines",
    count: (wines: number) => plural(wines, "1 wine", `${number(wines)} wines`),
    search: "Search",
    searchHint: "Name, grape, country, year",
    type: "Type",
    all: "All",
    available: "Available now",
    country: "Country",
    anyCountry: "Any country",
    price: "Price",
    anyPrice: "Any price",
    upTo: (price: number) => `Up to ${isInWon ? number(price) : money(price)}`,
    sort: "Order",
    sorts: {
      best: "Best match",
      newest: "Newest",
      price: "Price, low first",
      "-price": "Price, high first",
      name: "Name",
      "-vintage": "Vintage",
    },
    suggestions: "Suggestions",
    similar: "No wine matches exactly. These come closest.",
    none: "No wine matches.",
    showAll: "Show all wines",
    pages: "Pages",
    next: "Next",
    soldOut: "Sold out",
    offSale: "Not for sale",
    waiting: (count: number) => `${number(count)} in line`,
    onSale: "on sale",
  },

  release: {
    upcoming: (when: string, count: number, wine: Words): Words => (
      <>
        {when}, {bottles(count)} of {wine}
      </>
    ),
    open: (wine: Words): Words => <>On sale now: {wine}</>,
    terms: (price: string, perCustomer: number) =>
      `${price}. ${plural(perCustomer, "One bottle", bottles(perCustomer))} each, first come, first served.`,
    tier: (isVip: boolean, when: string, count?: number) =>
      `${isVip ? "VIP customers" : "All customers"} from ${when}${count ? `, ${bottles(count)}` : ""}`,
    addToCalendar: "Add to calendar",
    about: "About this release",
    go: "Go to the release",

    title: (wine: string) => `Release: ${wine}`,
    bottles: "bottles",
    opens: (date: string, at: string) => `Opens on ${date} at ${at}`,
    opensAt: (at: string) => `Opens at ${at}`,
    signedIn: "You are signed in",
    signInNow: "Sign in now, so that you are ready",
    confirmNow: "Confirm your email address now. You need it for this release",
    leaveOpen: (at: string) =>
      `Leave this page open. The button switches on a second before ${at}. Lots decide among the clicks of that second, and later clicks count in the order in which they arrive.`,
    limited: (confirmed?: string, bought?: boolean) =>
      `Only for customers who ${[confirmed && `confirmed their email address before ${confirmed}`, bought && "have bought from us before"].filter(Boolean).join(", or ")}.`,
    lottery: {
      before: (window: string) =>
        `A draw opens ${window} before the start. All who enter it have the same chance. Later clicks count in the order in which they arrive.`,
      isOpen: (at: string) => `The draw is open until ${at}`,
      enter: "Enter the draw",
      sameChance: (price: string) =>
        `There is no hurry: all who enter in time have the same chance. If you are drawn, you have a few minutes to pay ${price}.`,
      entered: "You are in the draw",
      stay: (at: string) =>
        `This page shows the result at ${at}. Please be here then, because winners have only a few minutes to pay.`,
      fair: "How you can check the draw",
      hash: "The lots follow from a secret that we publish after the release. This is its SHA-256 hash, so we cannot change it any more.",
    },
    isOpen: "On sale now",
    take: "Order one bottle",
    oneClick: (price: string) =>
      `One click is enough. You then have a few minutes to pay ${price}.`,
    paused: {
      title: "The sale has stopped for a moment",
      detail: "All places are kept. This page goes on by itself.",
    },
    waitingRoom: {
      title: "Many people came at once. Entry is in order of arrival",
      turn: (seconds: number) =>
        `Your turn in about ${plural(seconds, "1 second", `${number(seconds)} seconds`)}`,
      left: (left: number, ahead: number) =>
        `${bottles(left)} ${are(left)} left and ${people(ahead)} ${are(ahead)} ahead of you. They may be gone by your turn.`,
      placeIsKept: "You keep your place if you reload or close this page.",
    },
    inLine: (count: number) =>
      `All ${number(count)} are taken. You are in line for any that come back`,
    inLineDetail: "You can close this page. When it is your turn, we email you until when to pay.",
    timeToPay: (window: string) => `You then have at least ${window}.`,
    unpaid: (count: number) =>
      count === 0
        ? "All of them are paid for."
        : `${number(count)} ${are(count)} not paid for yet. Any that come back go to the people in line, in order.`,
    admitted: (place: number) => `You came ${ordinal(place)}. One bottle is set aside for you`,
    saveReceipt: "Save the receipt for your place",
    receiptDetail: "You can use it later to check that no one overtook you.",
    wish: {
      title: "Would you like more bottles?",
      detail: "After the release, what is left goes to these wishes: one bottle each, in turn.",
      more: "Bottles more",
      send: "Send the wish",
      noted: (count: number) =>
        `You would like ${bottles(count)} more. If you can have them, we email you until when to pay.`,
      withdraw: "Take the wish back",
      granted: (count: number) => `You can have ${bottles(count)} more.`,
      order: "See the order",
    },
    soldOut: (count: number) => `All ${bottles(count)} are taken`,
    joinLine: (place: number) => `Join the line as ${ordinal(place)}`,
    closed: "This release is over",
    calledOff: "This release has been called off",
    yourOrders: "Your orders",
    calledOffDetail: "Orders that were not sent are cancelled and refunded.",
  },

  aftermath: {
    title: (count: number, quantity: number) =>
      `${number(count)} requests for ${bottles(quantity)}`,
    chart: (first: number, last: number, seconds: number) =>
      `Requests, second by second: ${number(first)} in the first, ${number(last)} after ${number(seconds)} seconds`,
    came: "requests per second",
    got: "people who got a bottle",
    untilSoldOut: "until the last bottle went",
    seconds: (count: number) => `${number(count)} s`,
    paid: "paid",
  },

  receipt: {
    title: "Check the order of arrival",
    detail:
      "Each customer who got a bottle has a signed receipt for their place. Paste yours, and your browser checks it against the full list. An entry that was added, removed or moved would show.",
    receipt: "Receipt",
    check: "Check",
    right: (place: number) => `Correct. You came ${ordinal(place)}, and no one overtook you.`,
    wrong: {
      NOT_SIGNED: "This is no receipt that we signed. Please paste all of it.",
      OTHER_EVENT: "This receipt is for another release.",
      OTHER_LOTTERY:
        "The draw used another secret than we had announced. Please tell us, and others.",
      LOG_CHANGED: "The list has been changed after the sale. Please tell us, and others.",
      NOT_IN_LOG:
        "The list does not have your place as the receipt says. Please tell us, and others.",
    },
    number: "Number",
    arrived: "Arrived",
    who: "Who",
    you: "you",
    download: "Download the full list",
  },

  wine: {
    inRelease: (date: string, at: string) =>
      `We sell this wine in a release, from ${date} at ${at}.`,
    buy: "Buy",
    quantity: "Bottles",
    packs: "Cases",
    was: (price: string, percent: number) =>
      percent > 0 ? `Was ${price}, ${percent}% off` : `Was ${price}`,
    orderFewer: (count: number, amount: string) => `Order ${number(count)} for ${amount}`,
    addToBasket: "Add to basket",
    added: "It is in your basket.",
    showBasket: "Go to basket",
    offSale: "This wine is not for sale at the moment. Orders already placed go on.",
    about: "About the wine",
    facts: {
      producer: "Producer",
      type: "Type",
      from: "From",
      grapes: "Grapes",
      vintage: "Vintage",
      severalYears: "Several years",
      size: "Size",
      alcohol: "Alcohol",
    },
  },

  quantity: {
    fewer: "One fewer",
    more: "One more",
    tooMany: (left: number) =>
      left === 0 ? "Sold out." : `Only ${number(left)} left. Order ${number(left)} or fewer.`,
  },

  checkout: {
    coupon: "Coupon",
    couponOption: (amount: string, until: string) => `${amount} off, until ${day(until)}`,
    noCoupon: "None",
    order: (amount: string) => `Order for ${amount}`,
    withdrawal: (days: number) =>
      `You can give unopened wine back within ${days} days after you got it.`,
    minors: isKorean && "If you are a minor, your parents can cancel the contract.",
    promise: "We set the bottles aside as soon as you order. You then have a few minutes to pay.",
  },

  fulfilment: {
    label: "How you get it",
    collectAt: (store: string) => `Pick up at ${store}`,
    deliver: "Delivery to an address",
    cost: (amount: string) => `Delivery costs ${amount}, which is part of the price below.`,
    freeFrom: (amount: string) => `It is free if the wines cost ${amount} or more.`,
    notLoaded: "The address form did not load. Please reload the page.",
    missing: "Tell us where to send your wine",
    save: "Save the address",
  },

  soldOut: {
    title: "Sold out. What would you like to do?",
    reserve: (place: number) => `Join the line. You would be ${ordinal(place)}`,
    reserveDetail:
      "When bottles come in, we set them aside for the people in line, in order. When it is your turn, we email you until when to pay.",
    reserveButton: "Join the line",
    couponDetail:
      "We use your coupon when it is your turn. If it can no longer be used by then, you decide whether to pay the full price.",
    notify: "Just email me",
    notifyDetail: "One email when it is on sale again. We do not set a bottle aside for you.",
    subscribed: (email: string): Words => (
      <>
        We will email <b>{email}</b> when it is on sale again. It is then first come, first served.
      </>
    ),
    reserveInstead: "Join the line instead",
    unsubscribe: "Do not email me",
  },

  queue: {
    title: "You are in line",
    detail: (position: number) =>
      `${position === 1 ? "You are next." : `${people(position - 1)} ${are(position - 1)} ahead of you.`} When it is your turn, we set the wine aside and email you until when to pay.`,
    leave: "Leave the line",
    leaveTitle: "Leave the line?",
    leaveDetail: "The people behind you move up. If you come back, you start at the end.",
    stay: "Stay in line",
    showOrder: "View order",
  },

  status: {
    deciding: {
      title: "Checking whether we have the wine",
      detail:
        "This usually takes less than a second. You can close this page. We will email you either way.",
    },
    paying: {
      title: "Taking your payment",
      detail:
        "Your bottles stay set aside. You will not be charged twice, even if you reload this page.",
    },
    toPay: {
      title: (count: number) => `${bottles(count)} ${are(count)} set aside for you`,
      detail: (due: string) => `Pay by ${due}. After that we sell them to someone else.`,
      inWords: (left: string) => `You have ${left} left.`,
      lastMinute: "Less than a minute left",
      lateDetail: (due: string) => `Pay by ${due}. If you have started to pay by then, it counts.`,
      couponLost:
        "Your coupon could no longer be used when your turn came. This is the full price. You can pay it, or cancel the order.",
      declined: "Your card was declined. Your bottles are still set aside",
      declinedDetail: (due: string) =>
        `You have not been charged. Try again or use another card by ${due}.`,
      over: {
        title: "The time to pay has run out",
        detail: "We are checking whether a payment is still under way.",
      },
      pay: (amount: string) => `Pay ${amount}`,
      moreTime: "I need more time",
      left: (seconds: number) =>
        seconds < 60
          ? `${seconds} seconds left to pay`
          : `${plural(seconds / 60, "1 minute", `${seconds / 60} minutes`)} left to pay`,
    },
    preparing: {
      title: "Paid. The shop is getting your wine ready",
      detail: "We will email you as soon as it is ready.",
    },
    ready: {
      title: "Your wine is ready",
      detail: "Show this code with your ID at the shop.",
      collectBy: (until: string) =>
        `Pick it up by ${longDay(until)}, ${time(until)}. After that we cancel the order and refund you.`,
    },
    shipping: {
      title: "Your wine is on its way",
      detail: ({ carrier, trackingNumber }: { carrier: string; trackingNumber: string }) =>
        `With ${carrier}, tracking number ${trackingNumber}.`,
      track: "Track the parcel",
    },
    refunded: {
      title: "This order is refunded",
      detail: "Your bank may take a few days to show it.",
    },
    done: { title: "You have your wine", detail: "We hope you enjoy it." },
    notCollected: {
      title: "The time to pick it up has run out",
      detail: "The bottles are on sale again.",
    },
    holds: {
      TEST_PAYMENT: { title: "Paid with a test payment", detail: "This order is never sent." },
      DISPUTE: {
        title: "Your order is on hold",
        detail: "Your bank is looking into the payment. We go on when it has decided.",
      },
      REVIEW: {
        title: "We are checking your order",
        detail:
          "This release is limited for each person, so our staff look at some orders before they go out.",
      },
      CHARGEBACK: {
        title: "Your order is on hold",
        detail: "Your bank has taken the payment back, so we cannot give you the wine.",
      },
    },
    cancel: "Cancel order",
    cancelPaid: "Cancel and get a refund",
    couponBack: "You can use your coupon again.",
    orderAgain: (left: number) => `Order again, ${number(left)} left`,
    showWine: "Wait for the wine",
    otherWines: "See other wines",
    money: {
      none: (_: number) => "You pay nothing for this order.",
      released: (amount: number) =>
        `You pay nothing. If your bank shows ${money(amount)}, it gives them back.`,
      returning: (amount: number) => `Your ${money(amount)} are on their way back to you.`,
      returned: (amount: number) =>
        `We refunded ${money(amount)}. Your bank may take a few days to show it.`,
    },
    ended: {
      STOCK_OUT: {
        title: "Not enough left for your order",
        detail: "We will email you once when it is back.",
      },
      PAYMENT_TIMEOUT: {
        title: "The time to pay has run out",
        detail: "The bottles are on sale again.",
      },
      CUSTOMER_REQUEST: { title: "Order cancelled", detail: "You cancelled it." },
      OPERATOR: { title: "We had to cancel your order", detail: "We are sorry." },
      COUPON_REJECTED: {
        title: "Your coupon could not be used",
        detail: "So we did not take the order. Order again without it, or with another one.",
      },
      PRODUCT_NOT_FOUND: {
        title: "This wine is no longer sold",
        detail: "So we could not take the order.",
      },
      INELIGIBLE: {
        title: "This release is not open to you",
        detail: "Other wines and releases are.",
      },
      OVERDUE: {
        title: "We took too long",
        detail: "There would not have been enough time for you to pay. Please order again.",
      },
      STOCK_LOST: {
        title: "The payment came too late",
        detail: "We could not keep the wine any longer.",
      },
      WAIT_EXPIRED: { title: "No wine came in", detail: "The time to wait is over." },
    },
  },

  cancel: {
    title: "Cancel this order?",
    unpaid: "The bottles go on sale again, or to the next in line. This cannot be undone.",
    paid: "You get all your money back, and the bottles go on sale again. This cannot be undone.",
    keep: "Keep the order",
    line: "Cancel this wine",
    lineTitle: (wine: string) => `Cancel ${wine}?`,
    linePaid: (amount: string) =>
      `You get ${amount} back, and the bottles go on sale again. This cannot be undone.`,
    keepLine: "Keep the wine",
  },

  adultCheck: {
    title: "Prove your age",
    refused: "The check was not completed.",
    detail:
      "We sell to adults only. An agency tells us whether you are one; we keep no birth date.",
    test: "This is a test shop. Nothing is checked; choose who you are.",
    person: "Person",
    people: {
      tok_adult: "An adult",
      tok_minor: "A minor",
      tok_unavailable: "The agency cannot be reached",
    },
    button: "Continue",
  },

  resendLink: {
    button: "Send the link again",
    again: "That did not work. Send again",
    done: "The link is on its way.",
    tooMany: "We have sent you several links today. Please use the newest one.",
  },

  login: {
    title: "Sign in",
    email: "Email address",
    password: "Password",
    forgot: "Forgot your password?",
    goOn: "Then you go on where you were. Your basket stays as it is.",
    newHere: "New here?",
    joinDetail: "You need an email address. We sell to adults only.",
    joinEarly: "Do this before a release starts. It takes about a minute.",
    join: "Create an account",
  },

  retry: {
    after: (seconds: number) => {
      const [count, unit] =
        seconds < 60 ? [seconds, "second"] : [Math.ceil(seconds / 60), "minute"];
      return `Please try again in ${count} ${plural(count, unit, `${unit}s`)}.`;
    },
    from: (at: string) => `You can order again from ${time(at)} on ${day(at)}.`,
  },

  problem: (code: string) => `This did not work, and nothing was changed. (${code})`,
  problems: {
    AWAY: "There was no answer. Check your connection and try again: nothing happens twice.",
    UNAUTHENTICATED: "Please sign in again.",
    TOO_MANY_REQUESTS: "That was too fast. Please try again in a moment.",
    BAD_CREDENTIALS: "The email address and password do not match.",
    CODE_REQUIRED: "Type the code that your authenticator app shows.",
    WRONG_SECOND_FACTOR: "The code is wrong or was used before. Wait for the next one.",
    LOGIN_LOCKED: "Too many wrong passwords.",
    EMAIL_TAKEN: "There is an account with this email address. Sign in instead.",
    EMAIL_NOT_CONFIRMED: "Please confirm your email address first: follow the link we sent you.",
    ADULT_CHECK_REQUIRED: "Please prove your age first.",
    UNDER_AGE: isKorean
      ? "We may sell you wine from 1 January of the year in which you turn 19."
      : "You are too young for us to sell you wine.",
    INVALID_REQUEST: "Something in this form cannot be right. Please check it.",
    RESERVATION_LIMIT_REACHED:
      "You have reserved as many bottles of this wine as one customer can.",
    NOT_CANCELLABLE: "It is too late to cancel this order.",
    FULFILMENT_NOT_POSSIBLE: "Your order cannot reach you this way. Please choose another.",
    ADDRESS_CHANGED: "The address was changed. Check the label, and mark the order as packed.",
    ORDER_PACKED: "This order is packed already, so its address cannot be changed.",
    FULFILMENT_MISSING: "Please tell us first where to send your wine.",
    PAYMENT_UNAVAILABLE:
      "The bank does not answer. Please try again in a moment: you never pay twice.",
    PAYMENT_DECLINED:
      "This payment does not count for your order. If money was taken, you get it back when the order ends.",
    PROVIDER_SCRIPT_FAILED:
      "The provider's form did not work. Check your connection and any ad blocker, and try again.",
    IDENTIFICATION_INCOMPLETE:
      "This certificate does not tell us enough about who you are. Choose another one, such as your phone company's or your bank's. If none works, please contact us.",
    PAYMENT_WINDOW_CLOSED: "The time to pay has run out. If money was taken, you get it back.",
    UNPAID_LIMIT_REACHED:
      "You have reached the limit of unpaid bottles. Pay or cancel an order first.",
    SHOP_CLOSED: "The shop is closed.",
    ORDERING_PAUSED: "Several of your orders were not paid.",
    OTHERS_WAIT: "Others are waiting for this wine. We cannot hold it for longer.",
    EXTENSION_LIMIT_REACHED: "We cannot hold this wine for longer.",
    WRONG_STATUS: "This order has moved on. Please reload the page.",
    SOLD_OUT: "All bottles are taken.",
    EVENT_CLOSED: "This release is over.",
    EVENT_NOT_OPEN: "This release is not open yet.",
    INELIGIBLE: "This release is not open to you.",
    CAMPAIGN_NOT_OPEN: "This coupon cannot be had at the moment.",
    LAST_ADMINISTRATOR: "You are the last administrator. Make another member administrator first.",
    INVALID_LINK: "This link is not complete, or no longer good. Use the newest one we sent you.",
    NOT_REFUNDABLE: "Nothing of this order can be refunded.",
    REFUND_TOO_LARGE: "That is more than the order still has.",
    WISH_GRANTED: "This wish has been granted. Please reload the page.",
    NOT_PAYABLE: "This order does not need to be paid now.",
  },
};
