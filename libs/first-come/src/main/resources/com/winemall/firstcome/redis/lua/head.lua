-- Returns the first people in the queue with their tickets. Returns nothing if the queue has not moved
-- since the last call, or if that was less than an interval ago.
local limit, interval_millis = tonumber(ARGV[1]), tonumber(ARGV[2])
local moves = number('moves')
if moves == number('movesTold') or now < number('movesToldAt') + interval_millis * 1000 then
  return {}
end
redis.call('HSET', POOL, 'movesTold', moves, 'movesToldAt', string.format('%.0f', now))
return redis.call('ZRANGE', QUEUE, 0, limit - 1, 'WITHSCORES')
