# A public key pair: services refuse it unless this profile is active.
winemall.first-come.receipt-key: '{"kty":"EC","crv":"P-256","kid":"local","d":"L08WcBnsr-5i5H80JYnZ8eag28PoeT_ffJ0D7x19egk","x":"NYPsD3HBdHkhfoXDV5KKwlkwrfyg1ETc4Zu-INEkg30","y":"pgkY5VerZyxFyKzS60jS5WekW_qV77MaYVqChDCMsHw"}'
winemall.payments:
  provider.webhook-secret: whsec_dGhlc2UgcGF5bWVudHMgYXJlIGZvciB0aGUgbG9jYWwgbWFsbCBvbmx5
  # The audit compares all payments of the last day.
  reconciliation.audit-window: 1d
winemall.address-search.provider: SAMPLES
winemall.fulfilment:
  pickup: true
  delivery: true
  stores:
    - id: 0199a0b0-0000-7000-8000-000000000101
      name: {ko: 와인몰 광화문점, en: WineMall Gwanghwamun}
      address: {ko: 서울특별시 중구 세종대로 110, en: "110 Sejong-daero, Jung-gu, Seoul"}
      hours: {ko: 매일 11시-21시, en: "daily 11:00-21:00"}
      licence: local-1
    - id: 0199a0b0-0000-7000-8000-000000000102
      name: {ko: 와인몰 해운대점, en: WineMall Haeundae}
      address: {ko: 부산광역시 해운대구 해운대로 570, en: "570 Haeundae-ro, Haeundae-gu, Busan"}
      hours: {ko: 화-일 12시-20시, en: "Tuesday to Sunday 12:00-20:00"}
      licence: local-2
winemall.merchant:
  name: WineMall (local)
  representative: Jane Roe
  address: 1 Sejong-daero, Jung-gu, Seoul
  phone: "02-0000-0000"
  email: shop@winemall.local
  business-number: 000-00-00000
  mail-order-number: 2026-Seoul-0000
