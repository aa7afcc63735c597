kind: break
engine: fleet
role: gateway
class: MyGateway
difficulty: easy
title:
  zh: 窗口的边界
  en: The edge of the window
task:
  zh: |
    容量为 2、每 2 秒补充一个令牌的令牌桶，绝不会在一秒之内放行四个请求。这个网关没有用令牌桶，而是在每个 4 秒的固定窗口里放行 2 个请求。请让它在一秒之内转发全部四个请求。作为对照，租户 1 的方框显示了令牌桶本应剩下的令牌。
  en: |
    A bucket that holds 2 tokens and gains one every 2 s never admits four requests within a second. Instead of a bucket, this gateway allows 2 requests in each fixed window of 4 s. Make it forward all four requests within one second. For comparison, the box of Tenant 1 shows the tokens that a bucket would have.
preset: gateway-window
tools: [hold]
property: gateway-limit
steps: 4000000
hints:
  - zh: |
      计数器在第 4 秒清零。第一个请求最晚什么时候到达，还能算在第一个窗口里？
    en: |
      The counter is reset at 4 s. How late can the first request arrive, and still count in the first window?
explanation:
  zh: |
    两个请求落在第一个窗口的末尾，两个落在第二个窗口的开头。每个窗口都没有超额，服务却在 0.3 秒内收到了两倍的突发量。

    **修复方法：** 改用令牌桶。它逐渐补充令牌，不存在额度一下子全部恢复的时刻。
  en: |
    Two requests arrived at the end of the first window, and two at the start of the second. Neither window was over its limit, but the service received twice the burst within 0.3 s.

    **Fix:** use a token bucket. It refills gradually, so there is no moment at which the whole allowance returns.
flawed:
  of: router
  edit: |
    - long credit = Math.min(capacity, last.creditMicros() + nowMicros - last.atMicros());
    + boolean isNewWindow = nowMicros / capacity > last.atMicros() / capacity;
    + long credit = isNewWindow ? capacity : last.creditMicros();
shortest:
  - 5 hold.5
  - 8 deliver.5
