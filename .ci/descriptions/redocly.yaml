extends: [recommended-strict]
rules:
  # Each operation has a default response, which is a problem document.
  operation-4xx-response: off
  # The document names the local mall.
  no-server-example.com: off
