-- Returns the state of the pool for RedisPool.java, also whether there was a restart or a failover since the
-- pool was built.
local state = field('state')
if not state then
  return {}
end
local counts = {}
for i, item in ipairs(items()) do
  counts[i] = { item, is_open(item) and 1 or 0, waitlist_length(item) }
  for _, name in ipairs({ 'quantity', 'free', 'held', 'sold', 'withdrawn', 'unwritten' }) do
    table.insert(counts[i], number(of(item, name)))
  end
end
local next_lot = first_lot()
local is_draw_due = state == 'OPEN' and (next_lot and next_lot.opens <= now or item_with_waitlist_over(now))
return { state, field('epoch'), counts, redis.call('XLEN', ENTRIES), is_outdated(field('run')) and 0 or 1,
  state == 'REBUILDING' and now - number('since') or 0, redis.call('HLEN', SECONDS),
  field('moves') ~= field('movesPublished') and 1 or 0, field('closes') or '', is_draw_due and 1 or 0 }
