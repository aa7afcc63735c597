version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: weekly }
    groups:
      patches: { update-types: [patch] }
    ignore:
      # The backend also copies H2 2.4.240, to recover old files, and an update would replace that.
      # With these types listed, security updates are still proposed.
      - dependency-name: "com.h2database:h2"
        update-types: ["version-update:semver-major", "version-update:semver-minor", "version-update:semver-patch"]
  # The bundle is committed: run `npm run build` in frontend on such a branch.
  - package-ecosystem: npm
    directory: /frontend
    schedule: { interval: monthly }
    groups:
      frontend: { update-types: [minor, patch] }
  - package-ecosystem: docker
    directory: /docker
    schedule: { interval: weekly }
    ignore:
      # The build requires JDK 25.
      - dependency-name: eclipse-temurin
        update-types: ["version-update:semver-major"]
  - package-ecosystem: docker-compose
    directory: /docker
    schedule: { interval: weekly }
    ignore:
      - dependency-name: "faultline*"
      # A new major version cannot open the existing volume.
      - dependency-name: postgres
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
