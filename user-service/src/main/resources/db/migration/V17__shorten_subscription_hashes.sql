-- Version 2.1 appended a byte to the SHA-256 of a subscription's token.
update email_token set token_hash = substring(token_hash for 32) where purpose = 'SUBSCRIBE';
