# A well-known value, rejected outside of this profile.
winemall.first-come.receipt-key: >-
  {"kty":"EC","crv":"P-256","kid":"local","d":"L08WcBnsr-5i5H80JYnZ8eag28PoeT_ffJ0D7x19egk","x":"NYPsD3HBdHkhfoXDV5KKwlkwrfyg1ETc4Zu-INEkg30","y":"pgkY5VerZyxFyKzS60jS5WekW_qV77MaYVqChDCMsHw"}
