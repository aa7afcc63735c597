package dev.faultline.engine.spring.beans;

import dev.faultline.engine.spring.database.VirtualTimeTransactions;
import dev.faultline.engine.spring.problem.Referee;
import dev.faultline.engine.spring.redis.RedisConnections;
import dev.faultline.engine.spring.redis.RedisStore;
import dev.faultline.engine.spring.run.Instance;
import dev.faultline.engine.spring.run.Task;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.InfrastructureAdvisorAutoProxyCreator;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.annotation.AnnotatedGenericBeanDefinition;
import org.springframework.beans.factory.annotation.AutowiredAnnotationBeanPostProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.Scope;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationBeanNameGenerator;
import org.springframework.context.annotation.CommonAnnotationBeanPostProcessor;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;
import org.springframework.context.event.DefaultEventListenerFactory;
import org.springframework.context.event.EventListenerMethodProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.scheduling.annotation.AsyncAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.RestrictedTransactionalEventListenerFactory;
import org.springframework.transaction.interceptor.BeanFactoryTransactionAttributeSourceAdvisor;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionTemplate;

/// One application context for all runs of a service. The learner's beans have a scope that keeps
/// them in the current task's [Instance], so every instance and every run gets new ones.
public final class Container {

  private static final String SCOPE = "instance";

  private final GenericApplicationContext context = new GenericApplicationContext();
  private final ScheduledAnnotationBeanPostProcessor scheduling =
      new ScheduledAnnotationBeanPostProcessor();

  /// The names of the learner's beans. The first is the service.
  private final List<String> names = new ArrayList<>();

  /// What the beans call, in the current run.
  public interface Outside {
    Connection openConnection() throws SQLException;

    RedisStore redis();

    /// It stands for the remote services.
    Referee referee();
  }

  /// Starts a context with `service`, and with those of `classes` that are Spring components.
  ///
  /// @throws BeansException if Spring refuses them
  public Container(Class<?> service, List<Class<?>> classes, Outside outside) {
    context.setClassLoader(service.getClassLoader());
    context.setAllowCircularReferences(false);
    context.getBeanFactory().registerScope(SCOPE, new InstanceScope());
    // Nothing that a learner writes may be evaluated as SpEL.
    context.addBeanFactoryPostProcessor(factory -> factory.setBeanExpressionResolver(null));
    context
        .getDefaultListableBeanFactory()
        .setAutowireCandidateResolver(new ContextAnnotationAutowireCandidateResolver());
    provideAnnotations();
    provideStores(outside);
    for (Class<?> remote : outside.referee().remoteTypes()) {
      Object client = new RemoteBean(remote, outside).proxy();
      context.getBeanFactory().registerSingleton(remote.getName(), client);
    }
    register(service);
    classes.stream().filter(it -> it != service && isComponent(it)).forEach(this::register);
    context.refresh();
    // These are injected by name alone, and lead out of the simulation.
    Stream.of(
            ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME,
            ConfigurableApplicationContext.SYSTEM_PROPERTIES_BEAN_NAME,
            ConfigurableApplicationContext.SYSTEM_ENVIRONMENT_BEAN_NAME)
        .forEach(context.getDefaultListableBeanFactory()::destroySingleton);
  }

  private static boolean isComponent(Class<?> type) {
    return !Modifier.isAbstract(type.getModifiers())
        && AnnotatedElementUtils.isAnnotated(type, Component.class);
  }

  private void register(Class<?> type) {
    AnnotatedGenericBeanDefinition definition = new AnnotatedGenericBeanDefinition(type);
    definition.setScope(SCOPE);
    String name = AnnotationBeanNameGenerator.INSTANCE.generateBeanName(definition, context);
    context.registerBeanDefinition(name, definition);
    names.add(name);
  }

  /// What Spring Boot sets up for injection, events, `@Async` and `@Scheduled`.
  private void provideAnnotations() {
    provide("autowiring", new AutowiredAnnotationBeanPostProcessor());
    provide("resources", new CommonAnnotationBeanPostProcessor());
    provide("listeners", new EventListenerMethodProcessor());
    provide("plainListeners", new DefaultEventListenerFactory());
    provide("transactionalListeners", new RestrictedTransactionalEventListenerFactory());
    AsyncAnnotationBeanPostProcessor async = new AsyncAnnotationBeanPostProcessor();
    async.setProxyTargetClass(true);
    async.configure(() -> BackgroundWork::runAsync, () -> (e, _, _) -> BackgroundWork.report(e));
    provide("async", async);
    scheduling.setScheduler(new BackgroundWork());
    provide("scheduling", scheduling);
  }

  private void provideStores(Outside outside) {
    DataSource source =
        new AbstractDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            return outside.openConnection();
          }

          @Override
          public Connection getConnection(String user, String password) throws SQLException {
            return getConnection();
          }
        };
    VirtualTimeTransactions transactions = new VirtualTimeTransactions(source);
    JdbcTemplate jdbc = new JdbcTemplate(source);
    NamedParameterJdbcTemplate named = new NamedParameterJdbcTemplate(jdbc);
    provide("transactionManager", transactions);
    provide("jdbcTemplate", jdbc);
    provide("namedParameterJdbcTemplate", named);
    provide("jdbcClient", JdbcClient.create(named));
    provide("stringRedisTemplate", new StringRedisTemplate(new RedisConnections(outside::redis)));
    // A bean may change the settings of its template.
    context.registerBean(
        "transactionTemplate",
        TransactionTemplate.class,
        () -> new TransactionTemplate(transactions),
        definition -> definition.setScope(SCOPE));
    provideTransactionProxies(transactions);
  }

  private void provideTransactionProxies(TransactionManager transactions) {
    TransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);
    BeanFactoryTransactionAttributeSourceAdvisor advisor =
        new BeanFactoryTransactionAttributeSourceAdvisor();
    advisor.setTransactionAttributeSource(attributes);
    advisor.setAdvice(new TransactionInterceptor(transactions, attributes));
    provide("transactionAdvisor", advisor);
    InfrastructureAdvisorAutoProxyCreator proxies = new InfrastructureAdvisorAutoProxyCreator();
    proxies.setOrder(Ordered.HIGHEST_PRECEDENCE);
    proxies.setProxyTargetClass(true);
    proxies.setExposeProxy(true);
    provide("proxies", proxies);
  }

  private void provide(String name, Object bean) {
    RootBeanDefinition definition = new RootBeanDefinition(bean.getClass());
    definition.setInstanceSupplier(() -> bean);
    definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
    context.registerBeanDefinition(name, definition);
  }

  /// Creates the beans of the current task's instance, which starts their scheduled jobs.
  public void createBeans() {
    names.forEach(context::getBean);
  }

  /// The service of an instance whose beans exist.
  public Object serviceOf(Instance instance) {
    return Objects.requireNonNull(instance.beans().get(names.getFirst()));
  }

  /// Forgets the beans of an instance that is down. As in a crash, none of their code runs.
  public void forget(Instance instance) {
    instance.beans().forEach((name, bean) -> scheduling.postProcessBeforeDestruction(bean, name));
  }

  private static final class InstanceScope implements Scope {

    @Override
    public Object get(String name, ObjectFactory<?> factory) {
      Map<String, Object> beans = Task.current().instance().beans();
      Object bean = beans.get(name);
      if (bean == null) {
        bean = factory.getObject();
        beans.put(name, bean);
      }
      return bean;
    }

    @Override
    public @Nullable Object remove(String name) {
      return null;
    }

    @Override
    public void registerDestructionCallback(String name, Runnable callback) {}
  }
}
