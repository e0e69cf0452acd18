import { inLanguage, messages } from ".";

export const releaseTexts = inLanguage({
  en: {
    allocation: {
      title: "Your allocations",
      none: "Nothing has been set aside for you yet.",
      yours: (count: number, until: string) =>
        `${messages.bottles(count)} ${count === 1 ? "is" : "are"} yours until ${until}`,
      canWish: (until: string) => `You can wish for bottles until ${until}`,
      taken: (count: number) =>
        `You have taken your ${count === 1 ? "bottle" : messages.bottles(count)}`,
      ended: (at: string) => `This offer ended on ${at}`,
      calledOff: "This offer has been called off",
      price: (price: string) => `${price} a bottle`,
      noHurry: "Take all, some or none. There is no hurry and no queue.",
      howMany: "Bottles",
      take: (count: number, total: string) => `Take ${messages.bottles(count)} for ${total}`,
      decline: "None this time",
      declined: "Thank you for telling us. You can change your mind until the end.",
      order: (count: number, isPaid: boolean): string =>
        `${messages.bottles(count)}, ${isPaid ? "paid" : "not paid yet"}.`,
      pay: "Pay now",
      wishOrder:
        "What others leave goes to the wishes, one bottle each in turn, in the order of our list. It makes no difference how early you wish.",
      wishPending: "If bottles are left for your wish, we will email you.",
    },

    releases: {
      title: "Releases",
      detail: "Few bottles, many people: first come, first served.",
      none: "No release is planned.",
      statuses: {
        SCHEDULED: "Planned",
        OPEN: "On sale now",
        PAUSED: "Paused",
        SOLD_OUT: "All taken",
        CLOSED: "Over",
      },
    },

    firstCome: {
      title: "How first come, first served works",
      parts: [
        [
          "One click, one place",
          "The button on a release's page switches on by itself, a second before the start or, if the page says so, some minutes before. Lots decide among all who press it before the start. After that, your place is decided by when your click reaches us. Clicking again, or opening several pages, changes nothing.",
        ],
        [
          "When very many come at once",
          "Then there is a waiting room, and we let people in in the order in which they came. You keep your place if you reload or close the page.",
        ],
        [
          "A bottle is yours once it is paid",
          "We set it aside for you for a few minutes. If you do not pay in time, it goes to the next person in line.",
        ],
        [
          "You need not take our word for it",
          "Each customer who got a bottle has a signed receipt for their place. After the release we publish the list of all places, and your browser can check that none was moved.",
        ],
      ] as [title: string, detail: string][],
    },
  },
  ko: {
    allocation: {
      title: "내 배정",
      none: "아직 배정된 와인이 없습니다.",
      yours: (count, until) => `${until}까지 ${messages.bottles(count)}이 고객님 몫입니다`,
      canWish: (until) => `${until}까지 희망 수량을 신청하실 수 있습니다`,
      taken: (count) => `배정된 ${messages.bottles(count)}을 모두 주문하셨습니다`,
      ended: (at) => `${at}에 끝난 배정입니다`,
      calledOff: "배정이 취소되었습니다",
      price: (price) => `한 병에 ${price}`,
      noHurry: "전부 또는 일부만 구매하셔도 됩니다. 서두르거나 기다리실 필요가 없습니다.",
      howMany: "수량",
      take: (count, total) => `${messages.bottles(count)} ${total} 주문하기`,
      decline: "이번에는 사지 않기",
      declined: "알려 주셔서 감사합니다. 기한 전에는 언제든 다시 주문하실 수 있습니다.",
      order: (count, isPaid) => `${messages.bottles(count)}, ${isPaid ? "결제 완료" : "결제 전"}.`,
      pay: "결제하기",
      wishOrder:
        "남은 수량은 명단 순서대로 한 병씩 돌아가며 배정합니다. 먼저 신청하셔도 순서는 달라지지 않습니다.",
      wishPending: "신청하신 수량이 배정되면 메일로 알려 드립니다.",
    },

    releases: {
      title: "선착순 판매",
      detail: "한정 수량 와인을 선착순으로 판매합니다.",
      none: "예정된 판매가 없습니다.",
      statuses: {
        SCHEDULED: "예정",
        OPEN: "판매 중",
        PAUSED: "일시 중지",
        SOLD_OUT: "품절",
        CLOSED: "종료",
      },
    },

    firstCome: {
      title: "선착순 판매 방식",
      parts: [
        [
          "한 번만 누르시면 됩니다",
          "주문 버튼은 시작 1초 전에, 판매에 따라서는 몇 분 전에 자동으로 활성화됩니다. 시작 전에 접수된 주문은 추첨으로 순서를 정하고, 그 뒤에는 접수된 시각으로 정합니다. 여러 번 누르거나 창을 여러 개 여셔도 순서는 달라지지 않습니다.",
        ],
        [
          "접속자가 많을 때",
          "접속하신 순서대로 입장합니다. 새로고침하거나 화면을 닫으셔도 대기 순서는 유지됩니다.",
        ],
        [
          "결제하시면 고객님의 와인입니다",
          "몇 분 동안 와인을 확보해 둡니다. 그 안에 결제하지 않으시면 다음 대기자에게 배정됩니다.",
        ],
        [
          "순서를 직접 확인하실 수 있습니다",
          "와인을 배정받으신 분께는 접수 확인증을 발급해 드립니다. 판매가 끝나면 공개되는 전체 명단과 대조해 보실 수 있습니다.",
        ],
      ],
    },
  },
});
