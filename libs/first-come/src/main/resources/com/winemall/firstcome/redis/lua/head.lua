-- Returns the first people on each waitlist, with item, ticket and position. Returns nothing if no waitlist has moved
-- since the last call, or if that was less than an interval ago.
local limit, interval_millis = tonumber(ARGV[1]), tonumber(ARGV[2])
local moves = number('moves')
if moves == number('movesPublished') or now < number('movesPublishedAt') + interval_millis * 1000 then
  return {}
end
set('movesPublished', moves)
set('movesPublishedAt', digits(now))
local heads = {}
for _, item in ipairs(items()) do
  for position, person in ipairs(waitlist_head(item, limit)) do
    heads[#heads + 1] = { person, item, redis.call('ZSCORE', WAITLIST, of(item, person)) % TICKETS_MAX, position }
  end
end
return { heads }
