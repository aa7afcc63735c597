kind: break
engine: cache
role: edge
class: MyEdge
difficulty: medium
title: { zh: 把响应发给所有等待的请求, en: Sharing a response with every waiting request }
task:
  zh: |
    这个边缘节点从不保存 `private` 的响应。它还会合并回源：响应一到，就发给所有在等同一个页面的请求。请让一个用户收到另一个用户的账户页。
  en: |
    This edge never stores a `private` response. It also collapses requests: when a response arrives, it goes to every request that is waiting for that page. Make one user receive the other's account page.
preset: edge-account
tools: [hold]
property: edge-private
steps: 400000
hints:
  - zh: |
      一个用户的请求到达时，另一个用户的回源必须还在进行。别让它等满十秒，否则就超时了。
    en: |
      The fetch for one user must still be in flight when the other's request arrives. Do not hold it for ten seconds, or it times out.
explanation:
  zh: |
    把响应交给等待的请求就是共享，哪怕从未保存过它。这个边缘节点只在保存时检查了 `private`。

    **修复方法：** 只把本来可以从缓存返回的东西交给等待的请求，否则就为它单独回源。
  en: |
    Passing a response to a waiting request shares it, even if it is never stored. The edge checked `private` only when it stored a response.

    **Fix:** give a waiting request only what you could serve it from the cache. Otherwise send a separate fetch for it.
flawed:
  of: edge
  edit: |
    - if (!bridge(page, other, response, context)) {
    + Copy brought = new Copy(request, response, sent);
    + if (response.status() == 200 && brought.fits(other)) {
    +   serve(other, brought, context);
    + } else if (!bridge(page, other, response, context)) {
shortest:
  - 10 hold.10
  - 14 deliver.10
