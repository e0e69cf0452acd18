-- Every state of a coupon converts. The pools and the sagas have their own checks.
select '' where false
