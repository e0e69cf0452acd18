-- The customer list shows a guest once orders_seen_at is set. Only order-service knows which of the existing users
-- have orders, so all of them stay listed. This value leaves the date of GuestCleanupJob's check as it is.
update user_account set orders_seen_at = created_at
where orders_seen_at is null and not email_confirmed and not unclaimed;
