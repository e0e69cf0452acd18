# A public key pair: services refuse it unless this profile is active.
winemall.first-come.receipt-key: '{"kty":"EC","crv":"P-256","kid":"local","d":"L08WcBnsr-5i5H80JYnZ8eag28PoeT_ffJ0D7x19egk","x":"NYPsD3HBdHkhfoXDV5KKwlkwrfyg1ETc4Zu-INEkg30","y":"pgkY5VerZyxFyKzS60jS5WekW_qV77MaYVqChDCMsHw"}'
winemall.payments:
  provider.webhook-secret: whsec_dGhlc2UgcGF5bWVudHMgYXJlIGZvciB0aGUgbG9jYWwgbWFsbCBvbmx5
  # The audit compares all payments of the last day.
  reconciliation.audit-window: 1d
winemall.address-search.provider: SAMPLES
# The simulator's chain has the times of drand's quicknet, and a key that is no secret.
winemall.beacon:
  relays: http://127.0.0.1:8093
  chain:
    hash: 7f0cd9617fb6f96a6ae4a31be9423b6745eaf151a5de1df2d72b76b323efd237
    public-key: 91a8b727f3a9fdeb9f8bc45d2df8a79a4d67d3a4d38571a0c5a6ca1f1a637eacc4b7930848c4d83396f953bfec70aa0305da02a18882dd450d698b58d3250cd687b014720098fae294396546c5e5f5c0e62c47a6937661ae1e512ae2743d96a5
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
