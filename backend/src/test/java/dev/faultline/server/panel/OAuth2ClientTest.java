package dev.faultline.server.panel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.oauth2.OAuthRealm;
import dev.faultline.oauth2.OAuthRealmRegistry;
import dev.faultline.oauth2.RegisteredClient;
import dev.faultline.server.fixture.SharedServers;
import dev.faultline.server.fixture.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.security.oauth2.client.endpoint.OAuth2AuthorizationCodeGrantRequest;
import org.springframework.security.oauth2.client.endpoint.OAuth2ClientCredentialsGrantRequest;
import org.springframework.security.oauth2.client.endpoint.OAuth2RefreshTokenGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.RestClientClientCredentialsTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.RestClientRefreshTokenTokenResponseClient;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.security.oauth2.client.registration.InMemoryReactiveClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.server.DefaultServerOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationExchange;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationResponse;
import org.springframework.security.oauth2.jwt.JwtValidators;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.web.util.UriComponentsBuilder;

/// Spring Security's client, an independent implementation, completes each grant over HTTP. It
/// discovers the endpoints from the realm's metadata.
@Tag("slow")
class OAuth2ClientTest {

  private static TestServer server;
  private static OAuthRealm realm;

  @BeforeAll
  static void start() {
    server = SharedServers.scripted();
    realm = server.context().getBean(OAuthRealmRegistry.class).create(new UUID(0, 1));
  }

  @Test
  void pkceGrantReadsPhotosAndRefreshes() throws Exception {
    ClientRegistration shop = client(AuthorizationGrantType.AUTHORIZATION_CODE);

    OAuth2AccessTokenResponse tokens = redeem(shop, authorize(shop));
    OAuth2AccessTokenResponse refreshed = refresh(shop, tokens);

    assertThat(photos(tokens)).isEqualTo(realm.photo());
    assertThat(photos(refreshed)).isEqualTo(realm.photo());
    assertThat(refreshed.getRefreshToken()).isNotEqualTo(tokens.getRefreshToken());
    assertThat(decode(tokens)).containsEntry("sub", "ann");
  }

  @Test
  void reusedRefreshTokenRevokesTheGrant() throws Exception {
    ClientRegistration shop = client(AuthorizationGrantType.AUTHORIZATION_CODE);
    OAuth2AccessTokenResponse tokens = redeem(shop, authorize(shop));
    OAuth2AccessTokenResponse refreshed = refresh(shop, tokens);

    assertThatThrownBy(() -> refresh(shop, tokens))
        .isInstanceOf(OAuth2AuthorizationException.class)
        .hasMessageContaining("invalid_grant");
    assertThat(photos(refreshed)).isEmpty();
  }

  @Test
  void clientCredentialsCannotReadPhotos() throws Exception {
    ClientRegistration shop = client(AuthorizationGrantType.CLIENT_CREDENTIALS);

    OAuth2AccessTokenResponse tokens =
        new RestClientClientCredentialsTokenResponseClient()
            .getTokenResponse(new OAuth2ClientCredentialsGrantRequest(shop));

    assertThat(tokens.getRefreshToken()).isNull();
    assertThat(decode(tokens)).containsEntry("sub", "print");
    assertThat(photos(tokens)).isEmpty();
  }

  private static ClientRegistration client(AuthorizationGrantType grant) {
    RegisteredClient shop = realm.honestClient();
    return ClientRegistrations.fromIssuerLocation(realm.issuer().toString())
        .registrationId("print")
        .clientId(shop.id())
        .clientSecret(shop.secret().getValue())
        .redirectUri(shop.callback().toString())
        .scope("photos")
        .authorizationGrantType(grant)
        .build();
  }

  /// Sends the authorization request with the user's consent.
  private static OAuth2AuthorizationExchange authorize(ClientRegistration client)
      throws IOException, InterruptedException {
    OAuth2AuthorizationRequest request =
        Objects.requireNonNull(
            new DefaultServerOAuth2AuthorizationRequestResolver(
                    new InMemoryReactiveClientRegistrationRepository(client))
                .resolve(MockServerWebExchange.from(MockServerHttpRequest.get("/")), "print")
                .block());
    HttpResponse<String> response =
        send(
            HttpRequest.newBuilder(URI.create(request.getAuthorizationRequestUri()))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "username=ann&decision=allow&password=" + realm.password())));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
    Map<String, String> query =
        UriComponentsBuilder.fromUriString(response.headers().firstValue("Location").orElseThrow())
            .build()
            .getQueryParams()
            .toSingleValueMap();
    return new OAuth2AuthorizationExchange(
        request,
        OAuth2AuthorizationResponse.success(Objects.requireNonNull(query.get("code")))
            .redirectUri(realm.honestClient().callback().toString())
            .state(Objects.requireNonNull(query.get("state")))
            .build());
  }

  private static OAuth2AccessTokenResponse redeem(
      ClientRegistration client, OAuth2AuthorizationExchange exchange) {
    return new RestClientAuthorizationCodeTokenResponseClient()
        .getTokenResponse(new OAuth2AuthorizationCodeGrantRequest(client, exchange));
  }

  private static OAuth2AccessTokenResponse refresh(
      ClientRegistration client, OAuth2AccessTokenResponse tokens) {
    return new RestClientRefreshTokenTokenResponseClient()
        .getTokenResponse(
            new OAuth2RefreshTokenGrantRequest(
                client, tokens.getAccessToken(), Objects.requireNonNull(tokens.getRefreshToken())));
  }

  /// The token's claims, validated as a default resource server would: RS256 with the published
  /// key, and the rules of RFC 9068.
  private static Map<String, Object> decode(OAuth2AccessTokenResponse tokens) {
    NimbusJwtDecoder decoder =
        NimbusJwtDecoder.withJwkSetUri(realm.issuer() + "/jwks").validateType(false).build();
    decoder.setJwtValidator(
        JwtValidators.createAtJwtValidator()
            .issuer(realm.issuer().toString())
            .audience(realm.issuer() + "/photos")
            .clientId("print")
            .build());
    return decoder.decode(tokens.getAccessToken().getTokenValue()).getClaims();
  }

  private static String photos(OAuth2AccessTokenResponse tokens)
      throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(URI.create(realm.issuer() + "/photos"))
            .header("Authorization", "Bearer " + tokens.getAccessToken().getTokenValue()))
        .body();
  }

  private static HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
  }
}
