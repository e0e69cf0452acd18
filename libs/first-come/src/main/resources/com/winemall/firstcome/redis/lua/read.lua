-- Returns the state of the pool for RedisPool.java, also whether there was a restart or a failover since the
-- pool was built.
local look = redis.call('HMGET', POOL, 'state', 'epoch', 'quantity', 'free', 'held', 'sold',
    'withdrawn', 'unwritten', 'since', 'run', 'moves', 'movesTold')
local run, moves, moves_told = look[10], look[11], look[12]
if not look[1] then
  return {}
end
look[10] = tostring(redis.call('ZCARD', QUEUE))
look[11] = tostring(redis.call('XLEN', ENTRIES))
look[12] = is_outdated(run) and '0' or '1'
look[13] = string.format('%.0f', now)
look[14] = tostring(redis.call('HLEN', SECONDS))
look[15] = moves ~= moves_told and '1' or '0'
look[16] = field('closes') or ''
local next_lot = first_lot()
look[17] = look[1] == 'OPEN' and (next_lot and next_lot.opens <= now or is_queue_over(now)) and '1' or '0'
return look
