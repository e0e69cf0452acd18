-- Returns what the person has, without a change. Redis knows only the last ticket of a person. If that one
-- has ended, the result is OLDER, and PostgreSQL knows the earlier ones.
if redis.call('EXISTS', POOL) == 0 then
  return { 'NOT_READY' }
end
local person, lot = ARGV[1], ARGV[2]
local draw_at = redis.call('ZSCORE', EARLY, lot)
if draw_at and field('state') ~= 'CLOSED' then
  return { 'IN_LOTTERY', string.format('%.0f', tonumber(draw_at)) }
end
local admission = admission_of(person)
if not admission then
  local slot = slot_of(person)
  return slot and { queued(slot, now) } or { 'NOT_ENTERED' }
end
if admission.state == 'W' or admission.state == 'w' then
  local rank = redis.call('ZRANK', QUEUE, person)
  if not rank then
    return { admission.sold == '0' and 'NOT_ENTERED' or 'OLDER' }
  end
  return { admission.state == 'W' and 'WAITING' or 'UNWRITTEN', rank + 1 }
end
if admission.quantity == '0' then
  return { 'OLDER' }
end
return { admission.state == 'h' and 'UNWRITTEN' or 'SAME', pack(admission) }
